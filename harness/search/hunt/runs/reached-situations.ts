import { assertionGoals, type Op } from '#checker';
import { logMessage, maskedText, readJson } from '#foundation';
import { faultWindows } from '#harness/judge';
import { LogLines, nodeFiles, type RunFiles, type RunObservations } from '#harness/stored';

/** Of a longer log, lines are sampled evenly. */
const linesMax = 20_000;
/** A log that prints random words must not fill the memory. */
const kindsMax = 500;

/**
 * The situations of a stored run: changes of leader by kind of fault, kinds of client errors, kinds of log lines, and the assertions that
 * should be true at some time (`goal`) and that were (`met`).
 */
export function reachedSituations(files: RunFiles, ops: readonly Op[], nodes: readonly string[]): readonly string[] {
  const observations = (readJson(files.observations) ?? null) as RunObservations | null;
  const changesNs = (observations?.leaders ?? [])
    .filter(({ text }, index, all) => index > 0 && text !== all[index - 1]?.text)
    .map(({ startMs }) => startMs * 1e6);
  const changes = faultWindows(ops)
    .filter(({ startNs, endNs, healedNs }) => changesNs.some((atNs) => atNs >= startNs && atNs <= (healedNs ?? endNs)))
    .map(({ text }) => `leader: ${maskedText(text, nodes)}`);
  const errors = new Set(ops.flatMap(({ type, f, error }) => (error === undefined ? [] : `${f} ${type} ${error}`)));
  const logs = nodeFiles(files, nodes, observations).flatMap(({ log, isSideService }) =>
    log === null || isSideService === true ? [] : logKinds(log, nodes),
  );
  const errorKinds = new Set([...errors].map((error) => `error: ${maskedText(error, nodes)}`));
  const { wanted, met } = assertionGoals(observations?.records?.assertions ?? []);
  const goals = [...wanted.map((message) => `goal: ${message}`), ...met.map((message) => `met: ${message}`)];
  return [...new Set([...changes, ...[...errorKinds].slice(0, kindsMax), ...logs, ...goals])];
}

function logKinds(path: string, nodes: readonly string[]): readonly string[] {
  using lines = new LogLines(path);
  const kinds = new Set<string>();
  const step = Math.ceil(lines.count / linesMax);
  for (let line = 0; line < lines.count && kinds.size < kindsMax; line += step) {
    kinds.add(`log: ${logMessage(lines.text(line), nodes)}`);
  }
  return [...kinds];
}
