import type { Op } from '#checker';
import { type Call, callText, isRequestOf } from './calls.ts';
import { firstOf } from './first-of.ts';
import { SeenCommands } from './seen-commands.ts';
import type { NodeTraffic } from './seen-traffic.ts';

/** Times in the simulator are rounded to nanoseconds. */
const roundingMs = 0.001;
const lostFractionMax = 0.02;
/** Connection errors. An operation that ends with one is `fail` only if none of it was sent. */
const ofConnection = /timeout|connection|client-closed|interrupted/;
/**
 * An operation that is sent to a second node may never reach the first. These are the tolerated number and fraction of such
 * operations.
 */
const elsewhereUsual = { most: 20, fraction: 0.2 };

/**
 * Compares the history with the commands that reached the nodes and with their answers. Both are complete, and nodes may be broken: a
 * difference is an error of the clients, of the recorder or of the stored history. `logged`: the values in the logs of the nodes.
 */
export function compareRequests(
  calls: ReadonlyMap<string, Call>,
  nodes: readonly NodeTraffic[],
  logged: Iterable<string>,
): readonly string[] {
  const seen = new SeenCommands(calls, nodes, logged);
  // A killed process loses the record of its last milliseconds.
  const isWhole = nodes.every((node) => node.isWhole);
  const lostMax = lostOperationsMax(calls.size, nodes);
  const all = [...calls.values()];
  const ended = (type: Op['type']): readonly Call[] => all.filter(({ end }) => end?.type === type);
  const unseen = ended('ok').filter((call) => seen.request(call) === undefined);
  const haveAnswers = nodes.every(({ lives }) => lives.every(({ answered }) => answered !== null));
  const changed = all.filter((call) => {
    const request = seen.request(call);
    return request !== undefined && call.declared === undefined && !isRequestOf(call.invoke, request);
  });
  return [
    ...firstOf(
      seen.unexplained,
      (count, first) => `nodes got ${count} commands that are missing from the history: ${first}`,
    ),
    ...firstOf(
      changed.map((call) => `${callText(call)} arrived as ${seen.request(call)}`),
      (count, first) => `${count} operations reached the nodes with different contents: ${first}`,
    ),
    ...firstOf(
      unseen.length > lostMax ? unseen : [],
      (count, first) => `${count} operations succeeded without having reached a node: ${callText(first)}`,
    ),
    ...compareNodes(ended('ok'), seen, lostMax),
    ...firstOf(
      ended('fail').filter((call) => isWrongFailure(call, seen, { haveAnswers, isWhole })),
      (count, first) =>
        `${count} operations are recorded as definitely failed, but a node got them and did not reject them: ${callText(first)}, ${first.end?.error}`,
    ),
    ...(haveAnswers ? compareAnswers(ended('ok'), seen, isWhole) : []),
    ...(nodes.every(({ clock }) => clock === 'run') ? compareArrivals(all, seen) : []),
  ];
}

/** In the simulator an answer reaches its client in less than this time, unless their link is cut. */
const arrivalMsMax = 100;
/** Answers on links that are cut arrive late or never. */
const lateFractionMax = 0.05;

/** Checks that responses reached their clients: they were not recorded as missing, or long after the node sent them. */
function compareArrivals(calls: readonly Call[], seen: SeenCommands): readonly string[] {
  const ended = calls.filter(({ end }) => end !== null);
  const late = ended.filter(
    (call) => call.end?.type !== 'fail' && (call.end?.timeNs ?? 0) / 1e6 > seen.answeredMs(call) + arrivalMsMax,
  );
  return firstOf(
    late.length > ended.length * lateFractionMax ? late : [],
    (count, first) =>
      `${count} operations are recorded as ending more than ${arrivalMsMax} ms after a node answered them: ${callText(first)}`,
  );
}

/** How many operations may have reached a node without a record of it. A power failure loses all records of a process. */
function lostOperationsMax(operations: number, nodes: readonly NodeTraffic[]): number {
  if (!nodes.every((node) => node.hasAllLives)) return Number.POSITIVE_INFINITY;
  return nodes.every((node) => node.isWhole) ? 0 : operations * lostFractionMax;
}

/** Final reads are sent once, to the node that they name. */
function compareNodes(succeeded: readonly Call[], seen: SeenCommands, lostMax: number): readonly string[] {
  const elsewhere = succeeded.filter((call) => seen.has(call, 'anyNode') && !seen.has(call, 'ownNode'));
  const final = elsewhere.filter(({ invoke }) => invoke.final === true);
  const isTooMuch =
    final.length > lostMax ||
    elsewhere.length > Math.max(elsewhereUsual.most, succeeded.length * elsewhereUsual.fraction);
  return firstOf(
    isTooMuch ? [...final, ...elsewhere] : [],
    (_, first) =>
      `${elsewhere.length} operations reached different nodes than recorded: ${callText(first)} did not reach ${first.invoke.node}`,
  );
}

function compareAnswers(succeeded: readonly Call[], seen: SeenCommands, isWhole: boolean): readonly string[] {
  const known = succeeded.filter(
    (call) => seen.request(call) !== undefined && (isWhole || seen.has(call, 'anyAnswer')),
  );
  return [
    ...firstOf(
      known.filter((call) => !seen.has(call, 'recordedAnswer')),
      (count, call) => `${count} operations are recorded with a response that no node gave: ${callText(call)}`,
    ),
    ...firstOf(
      known.filter((call) => seen.askedMs(call) + roundingMs < call.invoke.timeNs / 1e6),
      (count, call) => `${count} operations reached a node before their recorded start time: ${callText(call)}`,
    ),
    ...firstOf(
      known.filter((call) => {
        const atMs = seen.recordedAnswerMs(call);
        return Number.isFinite(atMs) && atMs > (call.end?.timeNs ?? 0) / 1e6 + roundingMs;
      }),
      (count, call) => `${count} operations are recorded as ending before a node answered them: ${callText(call)}`,
    ),
  ];
}

/** Without answers, only the error distinguishes a rejection from a lost request. */
function isWrongFailure(
  call: Call,
  seen: SeenCommands,
  { haveAnswers, isWhole }: Readonly<{ haveAnswers: boolean; isWhole: boolean }>,
): boolean {
  if (seen.request(call) === undefined) return false;
  if (!haveAnswers || (!seen.has(call, 'anyAnswer') && !isWhole)) return ofConnection.test(call.end?.error ?? '');
  return !seen.has(call, 'recordedAnswer');
}
