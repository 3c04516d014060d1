import { type Evidence, effectSubject, isOutageSubject, partSubject } from '#harness/judge';

export const behindOldTrouble: string = partSubject('what trouble of the baseline may hide');

/** The evidence of a run whose complaint or doubt the baseline has too. It shows no more than before, and the answer names its trouble. Pure. */
export function asOldTrouble(evidence: Evidence): Evidence {
  const { runs, wanted, complaint, doubt } = evidence;
  const named = {
    subject: behindOldTrouble,
    isRequired: false,
    why: complaint ?? doubt ?? '',
  };
  return {
    ...evidence,
    shown: Object.fromEntries(Object.entries(evidence.shown).filter(([subject]) => !isOutageSubject(subject))),
    wanted: [...wanted.filter(({ subject }) => !subject.startsWith(effectSubject(''))), named],
    complaint: null,
    oldInconclusive: runs.inconclusive,
  };
}
