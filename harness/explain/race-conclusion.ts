import { counted } from '#foundation';
import { shortName } from '#nemesis';
import { functionOfSite, SITE, type WatchedHold } from '#simulator';
import { stackText } from '../judge/crash.ts';
import type { Explained, Trigger } from '../report/explained.ts';
import type { Failed } from './experimenter.ts';
import type { NeededHolds } from './needed-holds.ts';

type Concluded = Readonly<{ explained: Explained; twin: string | null }>;

const withoutIt = 'Without this wait, and with everything before it unchanged, the run passes.';
const onlyTiming =
  'Threads were held too. No few places were shown to be enough, so the holds may only have shifted the timing.';
/** The first that fits. */
const moments = [
  [SITE.afterUnlock, 'just after it has released a lock'],
  [SITE.beforeSync, 'just before it uses a lock, a channel or an atomic value'],
  [SITE.store, 'just before it writes to memory'],
  [SITE.load, 'just before it reads from memory'],
] as const;

/** Adds the answers about holds to those about the other faults. Pure. */
export function withRace(
  ofFaults: Concluded,
  race: NeededHolds | null,
  { found, isCutShort }: Readonly<{ found: Failed; isCutShort: boolean }>,
): Concluded {
  const { explained: before } = ofFaults;
  if (race === null) return ofFaults;
  if (race.withoutHolds !== null)
    return { ...ofFaults, explained: { ...before, notNeeded: [...before.notNeeded, 'the holds of threads'] } };
  const { best, twins, measured, controls, isAlone } = race;
  const failed = measured.filter(({ outcome }) => outcome === 'fails');
  const passed = controls.filter(({ outcome }) => outcome === 'passes').length;
  const isShown = best !== null && passed > 0 && (failed.length > 0 || (isAlone && isCutShort));
  const gap = isCutShort ? before.gap : isShown ? null : onlyTiming;
  const last = twins?.failing.holds?.last ?? null;
  if (!isShown && !isAlone) {
    const hint = last && `The last hold that the failure needs is on ${last.node}, in ${stackText(last.stack)}.`;
    return { ...ofFaults, explained: { ...before, gap: hint === null ? gap : `${gap ?? ''} ${hint}`.trim() } };
  }
  const { needs = [], ...rest } = before;
  const placeOf = (site: string): string =>
    site === last?.site ? stackText(last.stack.slice(0, 1)) : shortName(functionOfSite(site));
  const waits = `threads that wait in ${[...new Set(best?.sites.map(placeOf))].join(' and in ')}`;
  const faults =
    before.enough?.steps.join('; then ') ??
    `the faults of the run${before.trigger ? ` up to ${before.trigger.text}` : ''}`;
  const spared = (found.holds?.sites.length ?? 0) - (best?.sites.length ?? Number.POSITIVE_INFINITY);
  const explained: Explained = {
    ...rest,
    needsNoFault: false,
    ...(isShown && {
      needs: ['race', ...(isAlone ? [] : needs)],
      racing: [...new Set(best.sites.map(functionOfSite))],
    }),
    trigger: last && raceTrigger(last, twins?.failing.plan.races !== found.plan.races),
    enough: best && {
      steps: [isAlone ? waits : `${waits}, during ${faults}`],
      rounds: isAlone ? 1 : (before.enough?.rounds ?? 1),
      seeds: measured.map(({ plan }) => plan.seed),
      failedSeeds: failed.map(({ plan }) => plan.seed),
      passedWithoutHolds: passed,
    },
    freshRunsInVain: null,
    notNeeded: [
      ...(!isAlone ? before.notNeeded : best !== null && found.steps.length > 0 ? ['any other fault'] : []),
      ...(spared > 0 ? [`the holds at ${counted(spared, 'other place')}`] : []),
    ],
    gap,
    directories: {
      failingTwin: twins?.failing.files.directory ?? null,
      passingTwin: twins?.passing.files.directory ?? null,
      result: (best?.run ?? twins?.failing)?.files.directory ?? null,
    },
  };
  return { explained, twin: twins && withoutIt };
}

function raceTrigger(
  { node, atMs, traits, stack, others, related, sharesMemory }: WatchedHold,
  isOfShortRun: boolean,
): Trigger {
  const moment = moments.find(([trait]) => (traits & trait) !== 0)?.[1];
  const places = [...new Set(others.map((frame) => stackText([frame])))].join(', ');
  return {
    window: 0,
    text: `a thread of ${node} waits in ${stackText(stack)}${moment === undefined ? '' : `, ${moment}`}`,
    atMs: Math.round(atMs),
    ...(isOfShortRun && { isOfShortRun }),
    twins: [
      ...(places === ''
        ? []
        : [`Meanwhile ${others.length === 1 ? 'another thread runs' : 'other threads run'} ${places}.`]),
      ...(related === null
        ? []
        : [`The first thread ${sharesMemory ? 'uses the same memory in' : 'has come from'} ${stackText([related])}.`]),
      withoutIt,
    ],
  };
}
