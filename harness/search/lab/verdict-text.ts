/** The words for the verdict of a command. They are the same in hunts, nights and test files. */

import { counted } from '#foundation';
import {
  type Account,
  type CommandVerdict,
  type Evidence,
  isPromise,
  keptPromises,
  type MissingProof,
  promiseItems,
  promisesText,
  type Untested,
  untestedClause,
  untestedOf,
} from '#harness/judge';

/** The sentence of a verdict in its parts, which a screen shows apart. */
export type Headline = Readonly<{ head: string; untested?: readonly Untested[] }>;

/** `count`: such as `3 of 4 promises were tested and held`. `kept`: each of those with its stake. */
export type HeldPromises = Readonly<{ count: string; kept: readonly string[] }>;

/** The field of a report. It is absent if no promise has held. */
export function heldPromises(account: Account): Readonly<{ promises?: HeldPromises }> {
  const kept = keptPromises(account);
  return kept.length === 0 ? {} : { promises: { count: promisesText(account), kept } };
}

/** The item of `Tested`. */
export function promiseLines(promises: HeldPromises | undefined): readonly string[] {
  return promiseItems(promises?.kept ?? []);
}

export function headlineText({ head, untested = [] }: Headline): string {
  return [head, untestedClause(untested)].filter((part) => part !== '').join('; ');
}

/** Why a command without a new finding is `unknown`, as a sentence without its full stop. Null: it is not. */
export function doubtText(judged: CommandVerdict, evidence: Evidence): string | null {
  return headlineText(doubtHeadline(judged, evidence)) || null;
}

export function doubtHeadline(judged: CommandVerdict, evidence: Evidence): Headline {
  const { passed, failed, inconclusive } = evidence.runs;
  const isHidden = judged.reason.kind === 'no-pass' && passed + failed + inconclusive > 0;
  return { head: doubtHead(judged, evidence) ?? '', untested: isHidden ? untestedOf(doubtedProofs(judged)) : [] };
}

/** The missing proofs that `doubtText` names. */
export function doubtedProofs({ reason, missing }: CommandVerdict): readonly MissingProof[] {
  // A promise only repeats the faults that it has lacked.
  const named = missing.filter(({ subject }) => !isPromise(subject));
  if (reason.kind === 'no-pass') return named.filter(({ isHindered }) => isHindered === true);
  // Without any fault, the known bugs that stood in the way are the reason.
  return reason.kind === 'missing' ? named.filter(({ isRequired, excuses }) => isRequired || excuses.length > 0) : [];
}

function doubtHead(judged: CommandVerdict, { runs, doubt }: Evidence): string | null {
  const { reason } = judged;
  const all = runs.passed + runs.failed + runs.inconclusive;
  switch (reason.kind) {
    case 'new':
    case 'shown':
      return null;
    case 'undecided':
      return `${counted(reason.findings, 'finding')} may be new, and the experiments could not tell`;
    case 'complaint':
      return `a run ended unknown, and may hide a bug: ${bare(reason.sentence)}`;
    case 'doubt':
      return bare(reason.sentence);
    case 'inconclusive':
      return `${runs.inconclusive} of ${counted(all, 'run')} ended unknown${doubt === null ? '' : `: ${bare(doubt)}`}`;
    case 'no-pass':
      return all === 0 ? 'no run ended in time' : 'every run failed with an old bug, which may hide a new one';
    case 'missing':
      return untestedText(doubtedProofs(judged));
  }
}

/** Such as `not tested: kill, crash, because of ABC-12`. Null: nothing is missing. */
export function untestedText(missing: readonly MissingProof[]): string | null {
  return headlineText({ head: '', untested: untestedOf(missing) }) || null;
}

function bare(sentence: string): string {
  return sentence.replace(/\.$/, '');
}
