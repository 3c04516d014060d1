import { invariant } from '#foundation';
import type { Capability, Fault, FaultKind, OverlapFault, QuorumFault } from '#interfaces';
import { faultSource, faultType, type LeaderPlan, type SingleKind } from './fault-kinds.ts';
import type { Schedule } from './fault-schedule.ts';
import type { FaultEnding, OnNodes } from './faults/fault-type.ts';
import type { QuietSpell } from './faults/quiet.ts';
import type { QuorumPlan } from './faults/quorum.ts';
import type { NamedQuorums } from './quorum/named-quorums.ts';
import type { QuorumMoment } from './quorum/quorum-moment.ts';
import { quorumStages } from './quorum/quorum-stages.ts';
import type { MixedSettings } from './scenes/mixed-settings.ts';

/**
 * A fault with all random choices that can be made in advance. Faults on the leader and along quorums get their nodes
 * at injection. Plain data: it is printed, stored and replayed.
 */
export type FaultPlan = SinglePlan | QuorumPlan | Readonly<{ on: 'overlap'; parts: readonly SinglePlan[] }>;

export type SinglePlan = OnNodes<Fault> | LeaderPlan;

/** Resolves a plan that targets the leader to a fault, once `leader` is known. */
export function faultOnLeader({ role: _role, ...plan }: LeaderPlan, nodes: readonly string[], leader: string): Fault {
  return faultType(plan.kind).onLeader(plan, leader, nodes);
}

/** The target of such a plan, as in `--nemesis`. */
export function leaderTarget({ role }: LeaderPlan): string {
  return role === undefined ? 'leader' : `${role}:leader`;
}

/** Resolves a plan with overlapping parts to a fault. `leaders`: for the `role` of each part that needs one. */
export function overlapOnLeader(
  { parts }: Extract<FaultPlan, { on: 'overlap' }>,
  nodes: readonly string[],
  leaders: ReadonlyMap<string | undefined, string>,
): OverlapFault {
  const faults = parts.map((part) => {
    if (part.on === 'nodes') return part.fault;
    const leader = leaders.get(part.role);
    invariant(leader !== undefined, 'a fault on the leader has a leader', { part });
    return faultOnLeader(part, nodes, leader);
  });
  return { kind: 'overlap', faults };
}

/** Resolves a plan along quorums to a fault, once the leader is known. Returns null if the quorums do not allow it. */
export function faultOnQuorums(
  { choice, ...moment }: QuorumPlan,
  quorums: NamedQuorums,
  leaders: Pick<QuorumMoment, 'leader' | 'successor'>,
): QuorumFault | null {
  const stages = quorumStages(choice, quorums, { ...leaders, ...moment });
  return stages === null ? null : { kind: 'quorum', variant: choice.variant, stages };
}

/** The kind of fault that `plan` injects. */
export function plannedKind(plan: FaultPlan): FaultKind {
  return plan.on === 'overlap' ? 'overlap' : singleKind(plan);
}

/** The name of a fault in `--nemesis`, without variant and target: its kind, or the name that the definition has given it. */
export function faultName(fault: Readonly<{ kind: FaultKind; name?: string }>): string {
  const { kind, name = kind } = fault;
  return kind === 'own' || kind === 'action' || kind === 'overlap' ? name : (faultSource(kind).word ?? kind);
}

/** Whether a kind of fault exists only if a definition declares it. */
export function isDeclared(kind: FaultKind): boolean {
  return ['action', 'own', 'remove-member', 'replace-member', 'upgrade'].includes(kind);
}

/** The names of the declared faults among these steps, each once. */
export function declaredNames(steps: readonly Readonly<{ plan: FaultPlan }>[]): readonly string[] {
  const names = steps.flatMap(({ plan }) =>
    namesIn(plan).filter((_, part) => isDeclared(kindsIn(plan)[part] ?? 'kill')),
  );
  return [...new Set(names)];
}

/** The quiet spell that `plan` is; null: it is a fault. */
export function spellOf(plan: FaultPlan): QuietSpell | null {
  return plan.on === 'nodes' && plan.fault.kind === 'quiet' ? plan.fault : null;
}

/** The kinds of the faults among these steps, each once. */
export function plannedKinds(steps: readonly Readonly<{ plan: FaultPlan }>[]): readonly FaultKind[] {
  return [...new Set(steps.flatMap(({ plan }) => (spellOf(plan) === null ? plannedKind(plan) : [])))];
}

/** The names of all faults in `plan`. A quiet spell is none. */
export function namesIn(plan: FaultPlan): readonly string[] {
  if (spellOf(plan) !== null) return [];
  if (plan.on === 'overlap') return plan.parts.flatMap(namesIn);
  return [plan.on === 'quorums' ? 'quorum' : faultName(plan.on === 'leader' ? plan : plan.fault)];
}

/** The kinds of all faults in `plan`. */
export function kindsIn(plan: FaultPlan): readonly SingleKind[] {
  return plan.on === 'overlap' ? plan.parts.map(singleKind) : [singleKind(plan)];
}

function singleKind(plan: SinglePlan | QuorumPlan): SingleKind {
  if (plan.on === 'quorums') return 'quorum';
  return plan.on === 'leader' ? plan.kind : plan.fault.kind;
}

/** The capabilities that the faults of a schedule need. */
export function plannedNeeds({ steps }: Schedule): ReadonlySet<Capability> {
  const plans = steps.flatMap(({ plan, replaced }) => (replaced === undefined ? [plan] : [plan, replaced]));
  const kinds = plans.flatMap((plan) => [...kindsIn(plan), ...endingsIn(plan)]);
  return new Set(kinds.flatMap((kind) => faultSource(kind).needs));
}

/** The two settings of the scenes of a schedule. Undefined: it has no scenes on mixed nodes. */
export function mixedSettingsOf({ steps }: Schedule): MixedSettings | undefined {
  return steps.flatMap(({ plan }) => (plan.on === 'quorums' && plan.scenes?.mixed) || [])[0];
}

/** Whether a window of the schedule gives nodes old data. */
export function givesOldData({ steps }: Schedule): boolean {
  return steps.some(({ plan }) => plan.on === 'quorums' && plan.choice.variant === 'old-data');
}

/** Whether a step is a change of the quorums that sends its own requests. */
export function measuresChange({ steps }: Schedule): boolean {
  return steps.some(({ plan }) => plan.on === 'nodes' && plan.fault.kind === 'quorums' && plan.fault.way !== undefined);
}

/** Whether the faults of the schedule send requests for many keys of their own. */
export function hasOwnKeys(schedule: Schedule): boolean {
  const hasOutage = schedule.steps.some(({ plan }) => plan.on === 'quorums' && plan.choice.variant === 'long-outage');
  return schedule.kind === 'scenes' || measuresChange(schedule) || hasOutage;
}

/** Whether a fault of the schedule waits for a read of a file. */
export function hitsReads({ steps }: Schedule): boolean {
  const hits = (plan: FaultPlan): boolean => {
    if (plan.on === 'overlap') return plan.parts.some(hits);
    const fault = plan.on === 'nodes' ? plan.fault : plan;
    return 'rules' in fault && fault.rules.some(({ call }) => call === 'read');
  };
  return steps.some(({ plan, replaced = plan }) => hits(plan) || hits(replaced));
}

/** The kills and power failures with which the scenes and the faults at system calls in `plan` end their nodes. */
function endingsIn(plan: FaultPlan): readonly FaultEnding[] {
  if (plan.on === 'overlap') return plan.parts.flatMap(endingsIn);
  if (plan.on === 'quorums') return plan.scenes?.ending === 'power' ? ['power'] : [];
  const fault = plan.on === 'nodes' ? plan.fault : plan;
  return 'ending' in fault && fault.ending !== null ? [fault.ending] : [];
}

/** Everything that `plan` injects, as `kind` or `kind:variant`. The environment has to support all of them. */
export function plannedWords(plan: FaultPlan): readonly string[] {
  if (spellOf(plan) !== null) return [];
  if (plan.on === 'quorums')
    return ['partition', ...(plan.losesData === true ? [] : ['kill']), 'pause', ...endingsIn(plan)];
  if (plan.on === 'overlap') return plan.parts.flatMap(plannedWords);
  const fault = plan.on === 'leader' ? plan : plan.fault;
  if ('isRolling' in fault) return ['partition', 'kill'];
  return ['variant' in fault ? `${fault.kind}:${fault.variant}` : fault.kind, ...endingsIn(plan)];
}
