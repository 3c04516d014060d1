import { type Op, pairOps } from '#checker';
import { nemesisEvent, type Told, type Violation } from '#harness/judge';
import type { PlayedScene } from '#nemesis';
import type { PageLogs } from '../page/page-logs.ts';

/** The scene in which a run has failed, with all that is needed to show it. `number`: in its run, from 1. Plain data. */
export type FailedScene = Readonly<{
  number: number;
  nodes: readonly string[];
  played: PlayedScene;
  operations: readonly SceneOperation[];
  /** The violation. */
  sentence: string;
  exitWords?: Told['exitWords'];
}>;

/** `begins`, `ends`: the places of the steps in which it does so. The number of steps stands for any time after the scene. */
export type SceneOperation = Readonly<{
  node: string;
  /** Such as `write 2`, and `ok`. Null: its outcome is unknown. */
  request: string;
  answer: string | null;
  begins: number;
  ends: number;
  isBlamed: boolean;
}>;

export type TimedScene = Readonly<{ played: PlayedScene; fromMs: number; toMs: number }>;

type Records = Readonly<{ ops: readonly Op[]; logs: PageLogs | null }>;

/** Finds the scene of a violation by its key, or else by its time. Null: the violation is not known to belong to one. Pure. */
export function failedScene(
  violation: Violation,
  { ops, logs }: Records,
  nodes: readonly string[],
): FailedScene | null {
  const scenes = timedScenes(ops);
  if (scenes.length === 0) return null;
  const { sentence, exitWords, operations: blamed = [] } = violation;
  const keys = blamed.length > 0 ? blamed.map((index) => ops[index]?.key) : sentence.split(/\W+/);
  const atMs = violation.atMs ?? claimedMs(violation.claim ?? claimIn(sentence), logs) ?? -1;
  const found =
    scenes.findLast(({ played: { key } }) => key !== null && keys.includes(key)) ??
    scenes.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
  if (found === undefined) return null;
  const operations = operationsOf(found, ops, blamed);
  return { number: scenes.indexOf(found) + 1, nodes, played: found.played, operations, sentence, exitWords };
}

/** The scenes of a history, in order. */
export function timedScenes(ops: readonly Op[]): readonly TimedScene[] {
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase !== 'scene') return [];
    const toMs = op.timeNs / 1e6;
    return { played: event.played, fromMs: event.played.steps[0]?.atMs ?? toMs, toMs };
  });
}

/** For a violation without a `claim`, such as the words of a node or of a user's check. */
function claimIn(sentence: string): Violation['claim'] {
  const [, node, line] = /([\w.-]+), line (\d+)/.exec(sentence) ?? [];
  return line === undefined ? { instance: /\binstance (\d+)\b/i.exec(sentence)?.[1] } : { node, line: Number(line) };
}

/** A violation of claims has no time. But it names a line of a log, or an instance, which then counts from its first line. */
function claimedMs(claim: Violation['claim'], logs: PageLogs | null): number | null {
  const { node, line, instance: name = '' } = claim ?? {};
  const instance = /^\d+\b/.exec(name)?.[0];
  const ofInstance = new RegExp(String.raw`\binstance\W{1,4}${instance}\b`);
  const row = logs?.rows.find(([, place, number, text]) =>
    line === undefined
      ? instance !== undefined && ofInstance.test(text)
      : logs.nodes[place] === node && number === line,
  );
  return row?.[0] ?? null;
}

function operationsOf(
  { played, fromMs, toMs }: TimedScene,
  ops: readonly Op[],
  blamed: readonly number[],
): readonly SceneOperation[] {
  const placeAt = (ns: number): number =>
    ns / 1e6 > toMs ? played.steps.length : played.steps.findLastIndex(({ atMs }) => atMs <= ns / 1e6);
  return pairOps(ops).flatMap(({ key, node, f, input, output, type, invokeIndex, invokeNs, completeNs }) => {
    const isBlamed = blamed.includes(invokeIndex);
    if ((played.key ?? key) !== key || invokeNs / 1e6 < fromMs || (invokeNs / 1e6 > toMs && !isBlamed)) return [];
    const [asked, seen] = [input, output].map((value) => JSON.stringify(value ?? null));
    const result = f !== 'read' && seen === asked ? 'ok' : String(seen);
    return {
      node: node ?? '',
      request: asked === 'null' ? f : `${f} ${asked}`,
      answer: { ok: result, fail: 'failed', info: null }[type],
      begins: placeAt(invokeNs),
      ends: placeAt(completeNs ?? Number.POSITIVE_INFINITY),
      isBlamed,
    };
  });
}
