import type { Passed } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedWave, Turn, Wave } from './scene.ts';
import type { SceneStage } from './scene-stage.ts';

export type TurnParts = Readonly<{
  stage: SceneStage;
  quorums: NamedQuorums;
  /** The messages up to this number are older than the turn. */
  after: number;
  /** Whether older datagrams go along with each wave. A leader cannot go on while its log has gaps. */
  keepsOrder: boolean;
  /** How long to wait for the next messages of the node. */
  patienceMs: number;
  /** Whether the first wave does not wait for new messages (default: false). */
  beginsAtOnce?: boolean;
  /** Whether a node gets the time to answer all messages that have piled up for it (default: false). */
  isPatient?: boolean;
  isOver: () => boolean | Promise<boolean>;
}>;

/** Enough for a few refusals, and for a node that first has to catch up. */
const wavesMax = 12;
/** A patient wave waits so many hops for the first answer of a node, and for its last one. */
const answerHops = { first: 3, last: 8 } as const;

/**
 * Lets the messages of a node through, wave by wave. It reads none of them. A wave ends when the node sends something new, so it gets
 * exactly the answers that it waits for, whichever phase it is in. A node that waits for too few gets too few.
 */
export async function playTurn(turn: Turn, parts: TurnParts): Promise<readonly PlayedWave[]> {
  const { stage, quorums, patienceMs, isOver } = parts;
  const senders = sendersOf(turn);
  const played: PlayedWave[] = [];
  let [after, trip, count] = [parts.after, 0, 0];
  const hasSent = (): boolean => {
    const waiting = stage.gate.waiting(senders);
    count = waiting.count;
    return Object.values(waiting.newest).some((number) => number > after);
  };
  while (played.length < wavesMax && !(await isOver())) {
    // The answers to a node that was stopped may all be waiting already.
    if (!hasSent() && !((turn.request === 'resume' || parts.beginsAtOnce === true) && played.length === 0)) {
      trip = 0;
      if (!(await stage.until(async () => hasSent() || isOver(), patienceMs)) || (await isOver())) break;
    }
    const isLast = trip >= turn.waves.length - 1;
    const { failing = [], late = [], ...wave } = turn.waves.at(isLast ? -1 : trip) ?? { to: [] };
    const hasFailed = played.some(({ failed }) => failed !== undefined);
    const isEarly = played.length < (parts.keepsOrder ? 1 : wavesMax / 2);
    const seen = await playWave(
      { ...wave, ...(!hasFailed && { failing }), ...(isEarly && { late }) },
      { ...parts, senders, after, count },
    );
    played.push({ trip, ...seen });
    if (isLast && turn.stops === true) break;
    const members = [...senders, ...seen.heard];
    const hasQuorum = (['leader-change', 'classic', 'fast'] as const).some((path) => quorums.hold(path, members));
    // A node that asks one acceptor after the other goes on without a quorum, and has not been refused.
    const asksAll = without(wave.to, seen.reached).length > 0 && seen.lateFrom === undefined;
    [after, trip] = [count, hasQuorum || !asksAll ? trip + 1 : 0];
  }
  return played;
}

/** The nodes whose messages make the waves of a turn. */
export function sendersOf({ node, via = node }: Turn): readonly string[] {
  return via === node ? [node] : [node, via];
}

/** The wave has the messages after the number `after`, and `count` is the newest one at its beginning. */
type WaveParts = TurnParts & Readonly<{ senders: readonly string[]; count: number }>;

async function playWave(wave: Wave, parts: WaveParts): Promise<Omit<PlayedWave, 'trip'>> {
  const { stage, senders, count, isOver } = parts;
  const { gate, hopMs } = stage;
  const { to, unheard = [], late = [], twice = false, overtakes = false, failing = [] } = wave;
  const own = {
    after: parts.keepsOrder && !overtakes ? 0 : parts.after,
    repeat: twice ? ('twice' as const) : undefined,
  };
  const reaches = (node: string): boolean => gate.pass({ from: senders, to: [node], ...own }).messages > 0;
  // A message to the node that has just answered may be only a receipt.
  const goesOnAfter = async (answering: readonly string[]): Promise<boolean> => {
    await stage.sleep(1.5 * hopMs * senders.length);
    if (await isOver()) return true;
    return Object.entries(gate.waiting(senders).newest).some(
      ([node, last]) => last > count && !answering.includes(node),
    );
  };

  const { lateTo, lateFrom } = await passLate(late, parts);
  const reached = unheard.filter(reaches);
  const [heard, failed]: [string[], string[]] = [[], []];
  let copies = 0;
  let goesOn = lateFrom.length > 0 && (await goesOnAfter([]));
  for (const node of to) {
    if (goesOn) break;
    const fails = failing.includes(node);
    const hasAnswered = (): boolean => Object.values(gate.waiting([node]).newest).some((last) => last > count);
    const passAnswers = (): Passed => gate.pass({ from: [node], to: senders, ...own });
    const isReached = reaches(node);
    if (isReached) {
      reached.push(node);
      if (fails) await stage.until(hasAnswered, hopMs, 1);
      else await (parts.isPatient === true ? untilAnswered(node, parts) : stage.sleep(hopMs));
    }
    let answers = passAnswers();
    // A real node is sometimes slower than usual.
    if (isReached && answers.messages === 0 && (await stage.until(hasAnswered, 2 * hopMs))) answers = passAnswers();
    if (answers.messages === 0) continue;
    heard.push(node);
    copies += answers.copies;
    if (fails && (await stage.restart('power', [node]))) failed.push(node);
    goesOn = await goesOnAfter([node]);
  }
  if (heard.length === 0) await stage.sleep(hopMs);
  return {
    reached,
    heard,
    goesOn,
    ...(lateTo.length > 0 && { lateTo }),
    ...(lateFrom.length > 0 && { lateFrom }),
    ...(copies > 0 && { copies }),
    ...(failed.length > 0 && { failed }),
  };
}

/** The node may have sent requests of its own before, and may sync its disk for each message. So this waits until its answers end. */
async function untilAnswered(node: string, { stage, senders }: WaveParts): Promise<void> {
  const newest = (): number => Math.max(...senders.map((sender) => stage.gate.waiting([node]).newest[sender] ?? 0));
  const atFirst = newest();
  for (let hop = 1; hop <= answerHops.last; hop += 1) {
    const before = newest();
    await stage.sleep(stage.hopMs);
    if (newest() === before && (before > atFirst || hop >= answerHops.first)) return;
  }
}

/** The old answers come first, because the old requests would now be refused. */
async function passLate(
  nodes: readonly string[],
  { stage, senders, after }: WaveParts,
): Promise<Readonly<Record<'lateTo' | 'lateFrom', readonly string[]>>> {
  const arrives = (from: readonly string[], to: readonly string[]): boolean =>
    stage.gate.pass({ from, to, upTo: after, repeat: 'again' }).messages > 0;
  const early = nodes.filter((node) => arrives([node], senders));
  const lateTo = nodes.filter((node) => arrives(senders, [node]));
  if (lateTo.length > 0) await stage.sleep(stage.hopMs);
  const answering = nodes.filter((node) => stage.gate.pass({ from: [node], to: senders }).messages > 0);
  return { lateTo, lateFrom: [...new Set([...early, ...answering])] };
}
