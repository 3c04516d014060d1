import {
  majority,
  paretoSettings,
  parseQuorumSystem,
  type QuorumSystem,
  safeSettings,
  systemJson,
  systemText,
} from '#quorums';
import type { Circumstances } from './circumstances.ts';
import { isAdvisable, isNotForRaft } from './for-raft.ts';
import { duration } from './numbers-in-words.ts';
import { type Price, priceOf, quorumPaths } from './price.ts';
import { settingNames } from './setting-names.ts';
import { crashesText } from './writes-in-words.ts';
import { stoppingZones, type ZonePlacement, zonePlacement } from './zone-placement.ts';
import { lossCount, type StoppedPath, type StoppedWrites, todayOf, type ZoneLosses, zoneLosses } from './zones-kept.ts';
import { lossesText } from './zones-text.ts';

/** The order of safe settings. */
export type Preference = 'crashes' | 'fast-latency' | 'leader-change';

/** A safe setting with its costs. */
export type ListedSetting = Readonly<{
  system: object;
  text: string;
  sizes: Readonly<{ phase1: number; classic: number; fast: number | null }>;
  knownAs: readonly string[];
  /** Whether it is on the Pareto front: no quorum can shrink unless another one grows. */
  isOnFront: boolean;
  /** Whether it is safe only if each round has one owner, and the model does not say so. */
  isNotForRaft: boolean;
  price: Price;
  /** The paths that survive a zone loss today but would stop with this setting; null: no zones are known. */
  lost: readonly StoppedPath[] | null;
  /** The same for writes. */
  lostWrites: readonly StoppedWrites[] | null;
  /** The zones whose loss stops writes, whether or not it does today. */
  stoppingZones: readonly string[] | null;
}>;

/** The result of `quorum list`. `--json` prints it. */
export type SettingsList = Readonly<{
  version: 1;
  nodes: number;
  prefer: Preference;
  /** The settings, best first. `why` explains why the first one is recommended. */
  settings: readonly ListedSetting[];
  why: string;
  /** Null: no zones are known. */
  placement: ZonePlacement | null;
}>;

/** The settings to list. */
export type ListRequest = Readonly<{
  nodes: number;
  hasFastRounds: boolean;
  prefer: Preference;
  /** List all safe settings, not only those on the Pareto front. */
  all: boolean;
}>;

/**
 * The safe settings for a number of nodes, sorted by preference. Settings in which one crash stops a path come last.
 * @throws UsageError when the delays do not fit the nodes
 */
export function settingsList(
  { nodes, hasFastRounds, prefer, all }: ListRequest,
  circumstances: Circumstances,
): SettingsList {
  const { zones, model = {} } = circumstances;
  const best = (model.settable ?? 'sizes') === 'sizes' ? paretoSettings(nodes) : [majority(nodes)];
  const front = new Set(sizesOf(best, hasFastRounds).map(systemText));
  const candidates = sizesOf(all ? safeSettings(nodes) : best, hasFastRounds).filter((sizes) =>
    isAdvisable(sizes, model),
  );
  const listed = candidates.map((system): ListedSetting => {
    const { phase1, classic, fast } = system;
    const text = systemText(system);
    return {
      system: systemJson(system),
      text,
      sizes: { phase1, classic, fast },
      knownAs: settingNames(system),
      isOnFront: front.has(text),
      isNotForRaft: isNotForRaft(system, model),
      price: priceOf(system, circumstances),
      stoppingZones: zones && stoppingZones(system, zones),
      ...(zones === null
        ? { lost: null, lostWrites: null }
        : zoneLosses(system, todayOf(system, circumstances), zones)),
    };
  });
  const settings = listed.toSorted((one, other) => compare(merits(other, prefer), merits(one, prefer)));
  const [first, ...others] = zones === null ? [] : settings.map(({ system }) => parseQuorumSystem(system));
  const placement = zones === null || first === undefined ? null : zonePlacement([first, ...others], zones);
  return { version: 1, nodes, prefer, settings, why: why(settings[0], prefer), placement };
}

/** What the setting loses with a zone; nothing if no zones are known. */
export function lossesOf({ lost, lostWrites }: ListedSetting): ZoneLosses {
  return { lost: lost ?? [], lostWrites: lostWrites ?? [] };
}

type CardinalitySystem = Extract<QuorumSystem, { kind: 'cardinality' }>;

/** Without fast rounds, merges settings that differ only in F. */
function sizesOf(settings: ReturnType<typeof safeSettings>, hasFastRounds: boolean): readonly CardinalitySystem[] {
  const systems = settings.map(
    (setting): CardinalitySystem => ({ kind: 'cardinality', ...setting, ...(hasFastRounds ? {} : { fast: null }) }),
  );
  return [...new Map(systems.map((system) => [systemText(system), system])).values()];
}

/** The sort keys, most important first. Higher is better. */
function merits(listed: ListedSetting, prefer: Preference): readonly number[] {
  return [-lossCount(lossesOf(listed)), -(listed.stoppingZones?.length ?? 0), ...ownMerits(listed, prefer)];
}

function ownMerits(listed: ListedSetting, prefer: Preference): readonly number[] {
  const fromWeakest = crashesByPath(listed).toSorted((one, other) => one - other);
  const [weakest = 0] = fromWeakest;
  const isRobust = weakest === 0 ? 0 : 1;
  const crashes = [weakest, crashesOfWrites(listed), ...fromWeakest];
  switch (prefer) {
    case 'crashes':
      return [isRobust, ...crashes, -waitFor(listed, 'fast'), -waitFor(listed, 'classic')];
    case 'fast-latency':
      return [isRobust, -waitFor(listed, 'fast'), ...crashes];
    case 'leader-change':
      return [isRobust, crashesOfWrites(listed), -waitFor(listed, 'leaderChange'), ...crashes];
  }
}

function crashesByPath({ price }: ListedSetting): readonly number[] {
  return quorumPaths.flatMap((path) => price.paths[path]?.crashesSurvived ?? []);
}

function crashesOfWrites({ price }: ListedSetting): number {
  return price.writes.leaderCrashed.crashesSurvived ?? 0;
}

function waitFor({ price }: ListedSetting, path: 'fast' | 'classic' | 'leaderChange'): number {
  const found = price.paths[path];
  return found?.latency?.medianMs ?? found?.waiting ?? 0;
}

function compare(one: readonly number[], other: readonly number[]): number {
  const place = one.findIndex((value, index) => value !== other[index]);
  return place < 0 ? 0 : (one[place] ?? 0) - (other[place] ?? 0);
}

function why(best: ListedSetting | undefined, prefer: Preference): string {
  if (best === undefined) return '';
  const reason = ownReason(best, prefer);
  if (best.lost === null) return reason;
  return lossCount(lossesOf(best)) === 0
    ? `the loss of a zone stops no more than today; of the settings that survive the most zone losses, ${reason}`
    : `every setting loses something that works today: here ${lossesText(lossesOf(best))}`;
}

function ownReason(best: ListedSetting, prefer: Preference): string {
  const weakest = Math.min(...crashesByPath(best));
  const writes = `writes survive ${crashesText(crashesOfWrites(best))}`;
  const { fast } = best.price.paths;
  const both = fast === null ? writes : `${writes}, and the fast path ${fast.crashesSurvived ?? 0}`;
  switch (prefer) {
    case 'crashes':
      return `${both}; no setting survives more${fast === null ? '' : ' in both'}`;
    case 'fast-latency': {
      const unit = fast?.latency === null ? 'mean reply times' : 'ms';
      const among = weakest === 0 ? '' : ' of all settings in which no single crash stops a path';
      return `${writes}, and its fast path is the fastest${among}: ${duration(waitFor(best, 'fast'))} ${unit}`;
    }
    case 'leader-change': {
      const unless = weakest === 0 || fast === null ? '' : ' unless one crash stops its fast path';
      return `${writes}, also with a leader change; no setting survives more${unless}`;
    }
  }
}
