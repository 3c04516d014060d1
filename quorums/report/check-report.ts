import { shellQuoted } from '#foundation';
import {
  type CardinalitySetting,
  checkSetting,
  closestQuorums,
  counterexampleOf,
  dominatedBy,
  type ExaminationLimits,
  type ExaminedRequirement,
  examineQuorums,
  membersOf,
  nearestSafeSettings,
  nearestSafeSystem,
  nodeNames,
  type QuorumExamination,
  type QuorumModel,
  type QuorumSystem,
  systemJson,
  systemText,
  type Witness,
} from '#quorums';
import type { Circumstances } from './circumstances.ts';
import { isAdvisable, isNotForRaft } from './for-raft.ts';
import { type Price, priceOf } from './price.ts';
import { type RollingChange, rollingChange } from './rolling-change.ts';
import { settingNames } from './setting-names.ts';
import { type WritesChange, writesChange } from './writes-in-words.ts';
import { type ZonesKept, zonesKept } from './zones-kept.ts';

/** The result of `quorum check` for one system. `--json` prints it. */
export type CheckReport = Readonly<{
  version: 1;
  /** In the format of quorum files. */
  system: object;
  text: string;
  nodes: readonly string[];
  /** Well-known names of these sizes. */
  knownAs: readonly string[];
  safety: QuorumExamination['safety'];
  /** What was stated about the software. */
  model: QuorumModel;
  /** Whether it is safe only if each round has one owner, and the model does not say so. */
  isNotForRaft: boolean;
  /** Why the safety is undecided; null if it is decided. */
  reason: string | null;
  requirements: readonly ReportedRequirement[];
  /** Quorums that should share a node but do not; null unless unsafe. */
  witness: WitnessByName | null;
  /** The consequence with `--on-broken-pick stop`; null unless unsafe. */
  consequence: 'two values' | 'alarm' | 'two leaders' | null;
  /**
   * In the format of quorum files; empty unless unsafe. `text` is the setting or, for systems without sizes, the quoted JSON that
   * `quorum check` accepts as its argument.
   */
  nearestSafe: readonly Readonly<{ system: object; text: string; isNotForRaft: boolean }>[];
  /** Null unless safe. */
  price: Price | null;
  /** The crashes that writes survive, compared with the current quorums; null unless the system is safe and they are given. */
  writesChange: WritesChange | null;
  /** The change from the current quorums; null like `writesChange`. */
  rollingChange: RollingChange | null;
  /** The paths that the loss of one zone stops; null unless the system is safe and zones are known. */
  zones: ZonesKept | null;
  /** Safe settings with smaller quorums and no larger one; null if sizes cannot be set, and for unsafe ones. */
  dominatedBy: readonly DominatingSetting[] | null;
}>;

/** A requirement with the minimal quorums that share the fewest nodes; null: too expensive to find. */
export type ReportedRequirement = ExaminedRequirement & Readonly<{ closest: readonly (readonly string[])[] | null }>;

/** A witness with the names of its nodes. */
export type WitnessByName = Readonly<{
  kind: Witness['kind'];
  quorums: readonly Readonly<{ phase: 'phase-1' | 'classic' | 'fast'; nodes: readonly string[] }>[];
}>;

/**
 * A setting with smaller quorums, and the sizes that they replace. Smaller fast quorums have fewer members in common, so the recovery
 * of a collision may survive fewer crashes: `recovery` is null unless it does.
 */
export type DominatingSetting = Readonly<{
  text: string;
  isNotForRaft: boolean;
  smaller: readonly Readonly<{ quorum: 'phase-1' | 'classic' | 'fast'; size: number; insteadOf: number }>[];
  recovery: Readonly<{ crashes: number; insteadOf: number }> | null;
}>;

/**
 * Examines a system and, if it is safe, computes its costs.
 * @throws QuorumSettingError for an invalid system
 * @throws UsageError when the delays do not fit its nodes
 */
export function checkReport(
  system: QuorumSystem,
  circumstances: Circumstances,
  limits: ExaminationLimits = {},
): CheckReport {
  const { today, model = {} } = circumstances;
  const { safety, requirements, witness, reason } = examineQuorums(system, { ...limits, ...model });
  const nodes = nodeNames(system);
  const isSafe = safety === 'safe';
  const price = isSafe ? priceOf(system, circumstances) : null;
  return {
    version: 1,
    system: systemJson(system),
    text: systemText(system),
    nodes,
    knownAs: system.kind === 'cardinality' ? settingNames(system) : [],
    safety,
    model,
    isNotForRaft: isSafe && isNotForRaft(system, { ...limits, ...model }),
    reason,
    requirements: requirements.map((requirement) => ({
      ...requirement,
      closest: closestByName(system, requirement.name, limits),
    })),
    witness: witness === null ? null : witnessByName(witness, nodes),
    consequence: witness && consequenceOf(system, witness),
    nearestSafe: safety === 'unsafe' ? nearestSafe(system, model) : [],
    price,
    writesChange: price && today && writesChange(priceOf(today, circumstances), price, 'the new quorums'),
    rollingChange: price && today && rollingChange(today, system, model),
    zones: isSafe ? zonesKept(system, circumstances) : null,
    dominatedBy: isSafe && system.kind === 'cardinality' && setsSizes(model) ? dominating(system, model) : null,
  };
}

function closestByName(
  system: QuorumSystem,
  name: ExaminedRequirement['name'],
  limits: ExaminationLimits,
): ReportedRequirement['closest'] {
  const nodes = nodeNames(system);
  return closestQuorums(system, name, limits)?.map((quorum) => membersOf(quorum, nodes)) ?? null;
}

/** The quorums of a witness, each with its phase. */
export function witnessByName(witness: Witness, nodes: readonly string[]): WitnessByName {
  const { kind } = witness;
  const phase1 =
    'phase1' in witness
      ? [witness.phase1, ...('otherPhase1' in witness ? [witness.otherPhase1] : [])].map((set) => ({
          phase: 'phase-1' as const,
          nodes: membersOf(set, nodes),
        }))
      : [];
  const classic = 'classic' in witness ? [{ phase: 'classic' as const, nodes: membersOf(witness.classic, nodes) }] : [];
  const fast =
    'fast' in witness
      ? [witness.fast, witness.otherFast].map((set) => ({ phase: 'fast' as const, nodes: membersOf(set, nodes) }))
      : [];
  return { kind, quorums: [...phase1, ...classic, ...fast] };
}

function consequenceOf(system: QuorumSystem, witness: Witness): CheckReport['consequence'] {
  if (witness.kind === 'two phase-1 do not meet') return 'two leaders';
  const counterexample = counterexampleOf(system, 'stop');
  if (counterexample === null) return null;
  return counterexample.alarm === null ? 'two values' : 'alarm';
}

function setsSizes({ settable = 'sizes' }: QuorumModel): boolean {
  return settable === 'sizes';
}

function nearestSafe(system: QuorumSystem, model: QuorumModel): CheckReport['nearestSafe'] {
  const nearest =
    system.kind === 'cardinality' && setsSizes(model)
      ? nearestSafeSettings(system, model).map((setting): QuorumSystem => ({ kind: 'cardinality', ...setting }))
      : [nearestSafeSystem(system, model)];
  return nearest.map((one) => ({
    system: systemJson(one),
    text: one.kind === 'cardinality' ? systemText(one) : shellQuoted(JSON.stringify(systemJson(one))),
    isNotForRaft: isNotForRaft(one, model),
  }));
}

function dominating(
  system: Extract<QuorumSystem, { kind: 'cardinality' }>,
  model: QuorumModel,
): readonly DominatingSetting[] {
  return dominatedBy(system)
    .filter((better) => isAdvisable(better, model))
    .map((better) => ({
      text: systemText({ kind: 'cardinality', ...better }),
      isNotForRaft: isNotForRaft({ kind: 'cardinality', ...better }, model),
      smaller: (
        [
          ['phase-1', better.phase1, system.phase1],
          ['classic', better.classic, system.classic],
          ['fast', better.fast ?? 0, system.fast ?? 0],
        ] as const
      )
        .filter(([, size, insteadOf]) => size < insteadOf)
        .map(([quorum, size, insteadOf]) => ({ quorum, size, insteadOf })),
      recovery: weakerRecovery(better, system),
    }));
}

function weakerRecovery(better: CardinalitySetting, setting: CardinalitySetting): DominatingSetting['recovery'] {
  const [crashes, insteadOf] = [better, setting].map((one) => checkSetting(one).crashesSurvived.collisionRecovery ?? 0);
  return crashes !== undefined && insteadOf !== undefined && crashes < insteadOf ? { crashes, insteadOf } : null;
}
