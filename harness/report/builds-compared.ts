import { basename } from 'node:path';
import { visibleText } from '#foundation';
import type { FirstDifference } from '#harness/judge';
import type { Twins } from './messages/twins.ts';

/**
 * A changed function that a node has run. `is` says what `line` is: one that was edited or added, the first after removed ones, or only the
 * first of the function. `isSinceInput`: the node has got no message between that and the difference.
 */
export type ChangedCode = Readonly<{
  function: string;
  file: string | null;
  line: number | null;
  is: 'changed' | 'after-removal' | 'function';
  atMs: number;
  isSinceInput: boolean;
}>;

/** The first difference between the tested build and its baseline in one run. Times are those of the history. */
export type ShownDifference = Pick<FirstDifference, 'kind' | 'atMs' | 'node'> &
  Readonly<{
    /** What the node does in each build, in words. */
    tested: string;
    baseline: string;
    /** Where the builds make different system calls, if that is well before. `code` is about that moment then. Null: they do not. */
    shifted: FirstDifference['parted'] | null;
    /** `none`: no changed function ran there in the `watchedMs` before. `unknown`: the changed functions are not known. */
    code: ChangedCode | 'none' | 'unknown';
  }>;

/** The content of `builds.json`. `sides` null: the messages of the two runs were not kept. */
export type BuildsCompared = Readonly<{ version: 1; difference: ShownDifference; sides: Twins | null }>;

/** Changed functions are watched for this long before a difference. Each call costs time. */
export const watchedMs = 5000;

/** A heading, and a line for each build. */
export function shownDifferenceLines(shown: ShownDifference): readonly string[] {
  const { atMs, node, shifted, tested, baseline } = shown;
  const heading =
    shifted === null
      ? `Both builds do the same until ${timeText(atMs)}. Then ${node}${codeText(shown)}:`
      : `Both builds do the same until ${timeText(shifted.atMs)}. Then the timing shifts on ${shifted.node}${codeText(shown)}. At ${timeText(atMs)}, ${node}:`;
  return [heading, `  your change   ${tested}`, `  the baseline  ${baseline}`].map(visibleText);
}

function codeText({ code, shifted, atMs }: ShownDifference): string {
  if (code === 'unknown') return '';
  if (code === 'none') return `, where no changed function has run in the last ${watchedMs / 1000} s`;
  if (code.isSinceInput) return `, after ${functionText(code)}`;
  const agoMs = (shifted?.atMs ?? atMs) - code.atMs;
  return `, which ran ${functionText(code)} ${agoMs.toFixed(agoMs < 10 ? 1 : 0)} ms earlier, before its last input`;
}

function functionText({ function: name, file, line, is }: ChangedCode): string {
  if (file === null || line === null) return `${name} (changed)`;
  const place = `${basename(file)}:${line}`;
  if (is === 'function') return `${name} (changed, begins at ${place})`;
  return `${name} (${place}, ${is === 'changed' ? 'changed' : 'lines removed above'})`;
}

function timeText(ms: number): string {
  return ms < 0 ? `${(-ms / 1000).toFixed(3)} s before the workload` : `${(ms / 1000).toFixed(3)} s`;
}
