import { accountOf, limit, untestedOf, untestedPhrase } from '#harness/judge';
import { changeLimits } from './change-answer.ts';
import type { HuntedSystem } from './hunt-report.ts';
import { avoidedLines } from './hunt-text.ts';

/** Adds the entries of the account that only the statistics of a hunt can tell. They change no verdict. Pure. */
export function withLateLimits(hunted: HuntedSystem): HuntedSystem {
  const { shown, untested } = hunted;
  const ofChange = changeLimits(hunted);
  const [first = [], last = []] = [ofChange, avoidedLines(hunted).map((line) => limit(line.replace(/\.$/, '')))].map(
    (wanted) => untestedOf(accountOf({ wanted }).missing),
  );
  const all = [...first, ...untested.all, ...last];
  return {
    ...hunted,
    notTested: all.map(untestedPhrase),
    untested: { ...untested, all },
    // A night names the known bugs itself, and the count of avoiding runs holds only for this hunt.
    shown: { ...shown, wanted: [...shown.wanted, ...ofChange] },
  };
}
