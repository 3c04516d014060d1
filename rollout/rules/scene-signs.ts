/**
 * What a scene that failed has to do with each rule. The situations that count as tests describe nodes that keep the rules, and a node
 * that breaks one leaves its situation: it does not refuse, or it goes on with too few answers. So signs ask for less, and only give suspects.
 */
import { isSuspect, type NamedQuorums, type PlayedScene } from '#nemesis';
import { type FailedPlay, failedPlay, type Restart, type SeenTurn } from './failed-play.ts';

/** `misconduct`: a node was seen to do what the rule seems to forbid. `trouble`: a restart, or late or repeated messages. */
export type SignKind = 'misconduct' | 'trouble';

/** `rules`: their ids. `words`: what happens in the scene. */
export type Sign = Readonly<{ kind: SignKind; rules: readonly string[]; words: string }>;

type Row = readonly [rules: readonly string[], words: string, isSeen: (play: FailedPlay) => boolean];

/** The signs of a scene, the most specific first. Pure. */
export function sceneSigns(played: PlayedScene, quorums: NamedQuorums): readonly Sign[] {
  // Without registers, it is unknown which requests were reads.
  if (played.key === null) return [];
  const play = failedPlay(played, quorums);
  return (['misconduct', 'trouble'] as const).flatMap((kind) =>
    signs[kind].flatMap(([rules, words, isSeen]) => (isSeen(play) ? { kind, rules, words } : [])),
  );
}

const signs: Readonly<Record<SignKind, readonly Row[]>> = {
  misconduct: [
    [
      ['repeated-answers'],
      'a proposer goes on without a quorum, after responses that arrive twice',
      someTurn((turn, play) => hasCopies(turn) && (lacksPromises(turn, play) || lacksVotes(turn, play))),
    ],
    [['phase1-quorum'], 'a proposer goes on with fewer responses than a phase-1 quorum', someTurn(lacksPromises)],
    [['phase1-quorum'], 'a node leads although no phase-1 quorum has answered its last requests', winsShort],
    [['classic-quorum'], 'a write succeeds with fewer responses than a classic quorum', someTurn(lacksVotes)],
    [['fast-quorum'], 'a write succeeds in one round trip, without a fast quorum', someTurn(lacksFastVotes)],
    [
      ['deposed-leader'],
      'a node that has led answers a read without hearing a quorum',
      someTurn((turn, play) => turn.hasLed && readsAlone(turn, play)),
    ],
    [['read-quorum'], 'a node answers a read without hearing a quorum', someTurn(readsAlone)],
    [['apply-in-order'], 'a voter of a write answers a read without being told the result', somePair(readsBehindHole)],
    [['write-back'], 'a read finds an unfinished write, and answers after one round trip', somePair(readsOpenWrite)],
  ],
  trouble: [
    [
      ['fast-vote-survives-restart'],
      'a voter of a fast round restarts, and then gets another value of that round',
      somePair(reachesRestartedVoter),
    ],
    [
      ['sync-before-answer', 'vote-survives-power', 'promise-survives-power'],
      'a node loses its power just after its response',
      someTurn(({ waves }) => waves.some(({ failed = [] }) => failed.length > 0)),
    ],
    ...restartRows('power', 'loses its power'),
    ...restartRows('kill', 'is killed'),
    [
      ['recover-behind-hole', 'report-behind-hole'],
      'a write gets its votes behind a request that these voters have missed',
      somePair(liesBehindHole),
    ],
    [['repeated-answers'], 'responses arrive twice', someTurn(hasCopies)],
    [
      ['old-answers'],
      'responses to earlier messages arrive late',
      someTurn(({ waves, isResumed }) => !isResumed && waves.some(({ lateFrom }) => lateFrom !== undefined)),
    ],
  ],
};

function restartRows(loss: Restart['loss'], verb: string): readonly Row[] {
  const some =
    (isSeen: (restart: Restart, play: FailedPlay) => boolean) =>
    (play: FailedPlay): boolean =>
      play.restarts.some((restart) => restart.loss === loss && isSeen(restart, play));
  return [
    [[`promise-survives-${loss}`], `a node ${verb} after it was asked for a promise`, some(followsPromise)],
    [[`round-survives-${loss}`], `a proposer ${verb}, and proposes again`, some(precedesOwnTurn)],
    [[`vote-survives-${loss}`], `a node ${verb} after it may have voted`, some(followsVote)],
  ];
}

function someTurn(isSeen: (turn: SeenTurn, play: FailedPlay) => boolean): Row[2] {
  return (play) => play.turns.some((turn) => isSeen(turn, play));
}

function somePair(isSeen: (one: SeenTurn, later: SeenTurn, play: FailedPlay) => boolean): Row[2] {
  return someTurn((one, play) => play.turns.some((later) => later.place > one.place && isSeen(one, later, play)));
}

/** Without a leader, the round trip before the last one brings the promises. */
function lacksPromises({ request, outcome, asked, trips }: SeenTurn, { hasLeader, quorums }: FailedPlay): boolean {
  const promisers = request === 'lead' ? asked : !hasLeader && trips.at(-2);
  return outcome === 'ok' && Array.isArray(promisers) && !quorums.hold('leader-change', promisers);
}

/** A node may report that it leads only when a classic quorum has its first entry. Its voters then refuse the old leader. */
function winsShort({ votes: { wins, oldWrites }, quorums }: FailedPlay): boolean {
  const mayReportLate = (nodes: readonly string[]): boolean =>
    quorums.hold('classic', nodes) && !quorums.hold('classic', nodes.slice(0, -1));
  return wins.some((win) => isSuspect(win) && (oldWrites.includes('accepted') || !mayReportLate(win.answered)));
}

/** A write that is resumed may only learn that others have got it chosen. */
function lacksVotes(turn: SeenTurn, { hasLeader, quorums }: FailedPlay): boolean {
  const voters = (hasLeader ? undefined : turn.trips.at(-1)) ?? turn.asked;
  return isWritten(turn) && !turn.isResumed && !quorums.hold('classic', voters);
}

/** A leader may be in a classic round, unless a rival has just proposed too. */
function lacksFastVotes(turn: SeenTurn, play: FailedPlay): boolean {
  const isFast = !play.hasLeader || play.turns.some((one) => one.place < turn.place && collide(one, turn, play));
  return isFast && !turn.isResumed && turn.waves.length === 1 && succeedsWithoutFastQuorum(turn, play);
}

function succeedsWithoutFastQuorum({ request, outcome, asked }: SeenTurn, { quorums }: FailedPlay): boolean {
  return quorums.has('fast') && isChange(request) && outcome === 'ok' && !quorums.hold('fast', asked);
}

function readsAlone({ request, outcome, asked, isResumed }: SeenTurn, { quorums }: FailedPlay): boolean {
  const hasQuorum = quorums.hold('classic', asked) || quorums.hold('leader-change', asked);
  return request === 'read' && outcome === 'ok' && !isResumed && !hasQuorum;
}

/** The last turn that has reached the node was an election, or has stopped without asking it again. */
function followsPromise({ node, place }: Restart, { turns, hasLeader }: FailedPlay): boolean {
  const last = turns.findLast((turn) => turn.place < place && turn.told.includes(node));
  if (last === undefined || hasLeader) return last?.request === 'lead';
  return last.outcome !== 'ok' && (last.waves.length === 1 || last.waves.at(-1)?.reached.includes(node) !== true);
}

function followsVote({ node, place }: Restart, { turns, firstFree }: FailedPlay): boolean {
  return (
    firstFree < place || turns.some((one) => one.place < place && one.request !== 'lead' && one.told.includes(node))
  );
}

function precedesOwnTurn({ node, place }: Restart, { turns }: FailedPlay): boolean {
  const own = turns.filter((turn) => turn.node === node);
  return own.some((turn) => turn.place < place) && own.some((turn) => turn.place > place && turn.request !== 'read');
}

function missesFastWrite(write: SeenTurn, next: SeenTurn, play: FailedPlay): boolean {
  return isChange(write.request) && !write.told.includes(next.node) && canShareFastRound(write, next, play);
}

function collide(one: SeenTurn, next: SeenTurn, play: FailedPlay): boolean {
  return areRivals(one, next) && one.waves.length === 1 && canShareFastRound(one, next, play);
}

/** Without a leader, a read may propose nothing. */
function canShareFastRound(one: SeenTurn, next: SeenTurn, play: FailedPlay): boolean {
  const proposes = ({ request, isResumed }: SeenTurn): boolean =>
    !isResumed && (play.hasLeader ? request !== 'lead' : isChange(request));
  return play.quorums.has('fast') && proposes(one) && proposes(next) && !isElectedBetween(one, next, play);
}

function readsOpenWrite(write: SeenTurn, read: SeenTurn, { turns, lastRequest, hasLeader }: FailedPlay): boolean {
  const isReplaced = turns.some((turn) => write.place < turn.place && turn.place < read.place && isWritten(turn));
  const isRead = read.request === 'read' && read.outcome === 'ok' && lastRequest > read.place;
  const isHasty = !hasLeader && read.trips.length === 1 && read.asked.some((node) => write.told.includes(node));
  return isChange(write.request) && write.outcome !== 'ok' && isRead && isHasty && !isReplaced;
}

function reachesRestartedVoter(write: SeenTurn, rival: SeenTurn, play: FailedPlay): boolean {
  const isVoter = ({ node, place }: Restart): boolean =>
    write.place < place && place < rival.place && write.told.includes(node) && rival.told.includes(node);
  return missesFastWrite(write, { ...rival, isResumed: false }, play) && play.restarts.some(isVoter);
}

function liesBehindHole(first: SeenTurn, write: SeenTurn, play: FailedPlay): boolean {
  const isAwareAlone = write.asked.every((node) => first.told.includes(node) === (node === write.node));
  const isWaiting = isChange(write.request) && write.outcome === 'open' && play.quorums.hold('classic', write.asked);
  return (
    play.hasLeader && first.outcome === 'open' && isAwareAlone && isWaiting && !isElectedBetween(first, write, play)
  );
}

function readsBehindHole(write: SeenTurn, read: SeenTurn, play: FailedPlay): boolean {
  const isUntold = write.told.includes(read.node) && !read.asked.includes(write.node) && read.waves.length === 1;
  const hasRead = read.request === 'read' && read.outcome === 'ok' && play.quorums.hold('fast', read.asked);
  return play.hasLeader && isWritten(write) && isUntold && hasRead && !isElectedBetween(write, read, play);
}

function areRivals(one: SeenTurn, next: SeenTurn): boolean {
  return one.outcome !== 'ok' && one.node !== next.node && one.request !== 'lead' && next.request !== 'lead';
}

function isElectedBetween(one: SeenTurn, next: SeenTurn, { turns }: FailedPlay): boolean {
  return turns.some(({ place, request }) => request === 'lead' && one.place < place && place < next.place);
}

function hasCopies({ waves }: SeenTurn): boolean {
  return waves.some(({ copies = 0 }) => copies > 0);
}

function isChange(request: SeenTurn['request']): boolean {
  return request === 'write' || request === 'cas';
}

function isWritten({ request, outcome }: SeenTurn): boolean {
  return request === 'write' && outcome === 'ok';
}
