/** The words for the verdict of a command. They are the same in hunts, nights and test files. */

import { counted } from '#foundation';
import { subjectText } from '../judge/proofs.ts';
import type { Evidence } from './evidence.ts';
import { anyFault, heldThreads } from './subjects.ts';
import type { CommandVerdict, MissingProof } from './verdict-of.ts';

/** Why a command without a new finding is `unknown`, as a sentence without its full stop. Null: it is not. */
export function doubtText({ reason, missing }: CommandVerdict, { runs, doubt }: Evidence): string | null {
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
    case 'no-pass': {
      if (all === 0) return 'no run ended in time';
      const hindered = untestedText(missing.filter(({ isHindered }) => isHindered === true));
      return `every run failed with an old bug, which may hide a new one${hindered === null ? '' : `; ${hindered}`}`;
    }
    case 'missing':
      // Without any fault, the known bugs that stood in the way are the reason.
      return untestedText(missing.filter(({ isRequired, excuses }) => isRequired || excuses.length > 0));
  }
}

/** Such as `not tested: kill, crash, because of ABC-12`. Subjects with the same reason stand together. Null: there are none. */
export function untestedText(missing: readonly MissingProof[]): string | null {
  const byReason = Map.groupBy(telling(missing), reasonText);
  const parts = [...byReason].map(
    ([reason, proofs]) => `${[...new Set(proofs.map(({ subject }) => nameOf(subject)))].join(', ')}${reason}`,
  );
  return parts.length === 0 ? null : `not tested: ${parts.join('; ')}`;
}

/** An `untestedText` as one phrase for each reason, without its first words. */
export function untestedPhrases(text: string | null): readonly string[] {
  // A reason stands in parentheses, and may have a semicolon of its own.
  const phrases = text?.replace(/^not tested: /, '').match(/(?:\((?:[^()]|\([^()]*\))*\)|[^;])+/g);
  return phrases?.map((phrase) => phrase.trim()) ?? [];
}

/** Leaves out `kill@db` beside `kill`, and "any fault" beside the name of one. */
function telling(missing: readonly MissingProof[]): readonly MissingProof[] {
  const subjects = missing.map(({ subject }) => subject);
  const names = subjects.map(nameOf);
  const hasNamedFault = subjects.some((subject) => subject !== anyFault && subject.startsWith('fault:'));
  return missing.filter(({ subject }, at) => {
    if (subject === anyFault) return !hasNamedFault;
    const name = nameOf(subject);
    return names.indexOf(name) === at && !(name.includes('@') && names.includes(name.replace(/@.*/, '')));
  });
}

function reasonText({ excuses, why }: MissingProof): string {
  return excuses.length > 0 ? `, because of ${excuses.join(' and ')}` : ` (${bare(why)})`;
}

function nameOf(subject: string): string {
  if (subject === anyFault) return 'any fault';
  if (subject === heldThreads) return 'races';
  return /^(?:fault|effect|turn|part):(.*)/s.exec(subject)?.[1] ?? subjectText(subject);
}

function bare(sentence: string): string {
  return sentence.replace(/\.$/, '');
}
