import { readHistory } from '#checker';
import { faultWindows } from '../judge/fault-windows.ts';
import { LogLines } from '../report/page/log-lines.ts';
import { nodeFiles, type RunObservations } from '../run/run-observations.ts';
import { type RunFiles, readJson } from '../run/run-store.ts';

/** Of a longer log, lines are sampled evenly. */
const linesMax = 20_000;
/** A log that prints random words must not fill the memory. */
const kindsMax = 500;
const wordsMax = 12;

/** The situations of a stored run: changes of leader by kind of fault, kinds of client errors, and kinds of log lines. */
export async function reachedSituations(files: RunFiles, nodes: readonly string[]): Promise<readonly string[]> {
  const { ops } = await readHistory(files.history);
  const observations = (readJson(files.observations) ?? null) as RunObservations | null;
  const changesNs = (observations?.leaders ?? [])
    .filter(({ text }, place, all) => place > 0 && text !== all[place - 1]?.text)
    .map(({ startMs }) => startMs * 1e6);
  const changes = faultWindows(ops)
    .filter(({ startNs, endNs, healedNs }) => changesNs.some((atNs) => atNs >= startNs && atNs <= (healedNs ?? endNs)))
    .map(({ text }) => `leader: ${masked(text, nodes)}`);
  const errors = new Set(ops.flatMap(({ type, f, error }) => (error === undefined ? [] : `${f} ${type} ${error}`)));
  const logs = nodeFiles(files, nodes, observations).flatMap(({ log }) => (log === null ? [] : logKinds(log, nodes)));
  const errorKinds = new Set([...errors].map((error) => `error: ${masked(error, nodes)}`));
  return [...new Set([...changes, ...[...errorKinds].slice(0, kindsMax), ...logs])];
}

function logKinds(path: string, nodes: readonly string[]): readonly string[] {
  using lines = new LogLines(path);
  const kinds = new Set<string>();
  const step = Math.ceil(lines.count / linesMax);
  for (let line = 0; line < lines.count && kinds.size < kindsMax; line += step) {
    kinds.add(`log: ${masked(lines.text(line), nodes)}`);
  }
  return [...kinds];
}

/** The first words of a text, without those that differ from run to run: numbers, times, ids, addresses, paths and nodes. */
export function masked(text: string, nodes: readonly string[]): string {
  const words = text.replaceAll(/(?<![\w/])\/[\w./-]+/g, ' ').match(/[\p{L}\d_]+(?:-[\p{L}\d_]+)*/gu) ?? [];
  const isStable = (word: string): boolean => !/\d|^[a-f]{6,}$/i.test(word) && !nodes.includes(word);
  return words.filter(isStable).slice(0, wordsMax).join(' ');
}
