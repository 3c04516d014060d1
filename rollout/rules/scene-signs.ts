/**
 * What a scene that failed has to do with each rule. The situations that count as tests describe nodes that keep the rules, and a node
 * that breaks one leaves its situation: it does not refuse, or it goes on with too few answers. So signs ask for less, and only give suspects.
 */
import type { NamedQuorums, PlayedScene } from '#nemesis';
import { type FailedPlay, failedPlay, type Restart, type SeenTurn } from './failed-play.ts';

/** `misconduct`: a node was seen to do what the rule seems to forbid. `trouble`: a restart, or late or repeated messages. `any`: most scenes have it. */
export type SignKind = 'misconduct' | 'trouble' | 'race' | 'any';

/** `rules`: their ids. `words`: what happens in the scene. */
export type Sign = Readonly<{ kind: SignKind; rules: readonly string[]; words: string }>;

type Row = readonly [rules: readonly string[], words: string, isSeen: (play: FailedPlay) => boolean];

/** The signs of a scene, the most specific first. Pure. */
export function sceneSigns(played: PlayedScene, quorums: NamedQuorums): readonly Sign[] {
  // Without registers, it is unknown which requests were reads.
  if (played.key === null) return [];
  const play = failedPlay(played, quorums);
  return (['misconduct', 'trouble', 'race', 'any'] as const).flatMap((kind) =>
    signs[kind].flatMap(([rules, words, isSeen]) => (isSeen(play) ? { kind, rules, words } : [])),
  );
}

const signs: Readonly<Record<SignKind, readonly Row[]>> = {
  misconduct: [
    [
      ['repeated-answers'],
      'a proposer goes on without a quorum, after answers that arrive twice',
      someTurn((turn, play) => hasCopies(turn) && (lacksPromises(turn, play) || lacksVotes(turn, play))),
    ],
    [['phase1-quorum'], 'a proposer goes on with fewer answers than a phase-1 quorum', someTurn(lacksPromises)],
    [['classic-quorum'], 'a write succeeds with fewer answers than a classic quorum', someTurn(lacksVotes)],
    [['fast-quorum'], 'a write succeeds in one round trip, without a fast quorum', someTurn(lacksFastVotes)],
    [
      ['deposed-leader'],
      'a node that has led answers a read without hearing a quorum',
      someTurn((turn, play) => turn.hasLed && readsAlone(turn, play)),
    ],
    [['read-quorum'], 'a node answers a read without hearing a quorum', someTurn(readsAlone)],
    [['apply-in-order'], 'a voter of a write answers a read without being told the result', somePair(readsBehindHole)],
  ],
  trouble: [
    [
      ['fast-vote-survives-restart'],
      'a voter of a fast round restarts, and then gets another value of that round',
      somePair(reachesRestartedVoter),
    ],
    [
      ['sync-before-answer', 'vote-survives-power', 'promise-survives-power'],
      'a node loses its power just after its answer',
      someTurn(({ waves }) => waves.some(({ failed = [] }) => failed.length > 0)),
    ],
    ...restartRows('power', 'loses its power'),
    ...restartRows('kill', 'is killed'),
    [
      ['recover-behind-hole', 'report-behind-hole'],
      'a write gets its votes behind a request that these voters have missed',
      somePair(liesBehindHole),
    ],
    [['repeated-answers'], 'answers arrive twice', someTurn(hasCopies)],
    [
      ['old-answers'],
      'answers to earlier messages arrive late',
      someTurn(({ waves, isResumed }) => !isResumed && waves.some(({ lateFrom }) => lateFrom !== undefined)),
    ],
  ],
  race: [
    [['apply-once'], 'a write goes on after a read and another write', someTurn(isRetried)],
    [['keep-promise', 'vote-is-promise'], 'an overtaken proposer asks for votes', someTurn(isOvertaken)],
    [
      ['highest-round'],
      'a proposer can find the votes of two rounds',
      somePair((one, next, play) => leaveTwoRounds(one, next, play) || missesFallback(one, next, play)),
    ],
    [
      ['one-fast-vote'],
      'two values of a fast round reach the same node',
      somePair((one, next, play) => collide(one, next, play) && next.told.some((node) => one.told.includes(node))),
    ],
    [['fast-pick', 'fast-quorum'], 'two values collide in a fast round', somePair(collide)],
    [['write-back'], 'a read follows an unfinished write, and another request follows it', somePair(readsOpenWrite)],
    [
      ['one-fast-vote', 'fast-pick', 'fast-quorum'],
      'a node that has missed a write can propose in the same fast round',
      somePair(missesFastWrite),
    ],
  ],
  any: [
    [
      ['adopt-value', 'report-votes'],
      'another node proposes after a successful write',
      somePair((one, next) => isWritten(one) && next.node !== one.node && next.told.length > 1),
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

function isRetried(turn: SeenTurn, play: FailedPlay): boolean {
  const others = turnsSinceOwn(turn, play).filter(({ outcome }) => outcome === 'ok');
  return turn.isResumed && turn.request !== 'read' && others[0]?.request === 'read' && others.some(isWritten);
}

/** Its node had an unfinished request during the turn of another one, or has led before the last election. */
function isOvertaken(turn: SeenTurn, play: FailedPlay): boolean {
  if (turn.request === 'lead' || turn.told.length === 1) return false;
  if (!play.hasLeader) return turn.followsUnfinished && turnsSinceOwn(turn, play).length > 0;
  const elected = play.turns.findLast(({ place, request }) => place < turn.place && request === 'lead');
  return elected !== undefined && elected.node !== turn.node && (turn.followsUnfinished || turn.hasLed);
}

/** A request stays open, another node proposes in a round of its own, and a third turn can find the votes of both. */
function leaveTwoRounds(one: SeenTurn, next: SeenTurn, play: FailedPlay): boolean {
  return (
    areRivals(one, next) &&
    (next.waves.length > 1 || isElectedBetween(one, next, play)) &&
    (next.outcome === 'ok' || next.request !== 'read') &&
    play.turns.some(({ place, told }) => place > next.place && told.length > 1)
  );
}

/** A write has fallen back to a classic round, and a node that has missed it proposes in the fast one. */
function missesFallback(write: SeenTurn, next: SeenTurn, play: FailedPlay): boolean {
  return missesFastWrite(write, next, play) && write.waves.length > 1 && succeedsWithoutFastQuorum(write, play);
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

function readsOpenWrite(write: SeenTurn, read: SeenTurn, { turns, lastRequest }: FailedPlay): boolean {
  const isReplaced = turns.some((turn) => write.place < turn.place && turn.place < read.place && isWritten(turn));
  const isRead = read.request === 'read' && read.outcome === 'ok' && lastRequest > read.place;
  return isChange(write.request) && write.outcome !== 'ok' && isRead && !isReplaced;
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

function turnsSinceOwn({ node, place }: SeenTurn, { turns }: FailedPlay): readonly SeenTurn[] {
  const before = turns.filter((turn) => turn.place < place);
  return before.slice(before.findLastIndex((turn) => turn.node === node) + 1);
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
