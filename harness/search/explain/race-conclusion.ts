import { functionOfSite } from '#simulator';
import type { Circumstances, Conclusion, Gap, Spared } from './conclusion.ts';
import { type Failed, measuredSeeds } from './experimenter.ts';
import type { NeededHolds } from './needed-holds.ts';

/** Adds the answers about holds to the conclusion about the other faults. Pure. */
export function withRace(ofFaults: Conclusion, race: NeededHolds | null, circumstances: Circumstances): Conclusion {
  if (race === null) return ofFaults;
  if (race.withoutHolds !== null) return { ...ofFaults, notNeeded: [...ofFaults.notNeeded, { kind: 'holds' }] };
  const { found, isCutShort } = circumstances;
  const { best, twins, isAlone } = race;
  const rate = measuredSeeds(race.measured);
  const passedWithoutHolds = race.controls.filter(({ outcome }) => outcome === 'passes').length;
  const isShown = best !== null && passedWithoutHolds > 0 && (rate.failedSeeds.length > 0 || (isAlone && isCutShort));
  const doubts: readonly Gap[] = isShown ? [] : [{ kind: 'only-timing' }];
  const gaps = isCutShort ? ofFaults.gaps : doubts;
  const last = twins?.failing.holds?.last ?? null;
  if (!isShown && !isAlone)
    return { ...ofFaults, gaps: last === null ? gaps : [...gaps, { kind: 'last-hold', hold: last }] };
  const { needs = [], fails: _withoutHolds, mayNeedNoFault: _ofFaults, ...rest } = ofFaults;
  const during = isAlone ? null : ofFaults;
  return {
    ...rest,
    needsNoFault: false,
    ...(isShown && {
      needs: isAlone ? ['race'] : ['race', ...needs],
      racing: [...new Set(best.sites.map(functionOfSite))],
    }),
    trigger: last && { kind: 'hold', hold: last, isOfShortRun: twins?.failing.plan.races !== found.plan.races },
    enough: best && {
      steps: { kind: 'holds', sites: best.sites, last, during },
      rounds: during?.enough?.rounds ?? 1,
      ...rate,
      passedWithoutFault: 0,
      passedWithoutHolds,
    },
    episodes: [],
    freshRunsInVain: null,
    notNeeded: [...(during?.notNeeded ?? []), ...sparedBy(race, found)],
    gaps,
    directories: {
      failingTwin: twins?.failing.files.directory ?? null,
      passingTwin: twins?.passing.files.directory ?? null,
      result: (best?.run ?? twins?.failing)?.files.directory ?? null,
    },
  };
}

function sparedBy({ best, isAlone }: NeededHolds, { steps, holds }: Failed): readonly Spared[] {
  if (best === null) return [];
  const spared: Spared[] = [];
  if (isAlone && steps.length > 0) spared.push({ kind: 'all-faults' });
  const count = (holds?.sites.length ?? 0) - best.sites.length;
  if (count > 0) spared.push({ kind: 'other-places', count });
  return spared;
}
