import { shellQuoted } from '#foundation';
import { type GivenOption, systemOptions, systemsCommand } from '#systems';
import type { RunPlan } from '../plan/run-plan.ts';

/** The command that repeats a run. `commit`: the source commit; null: unknown. */
export function reproduceLine(plan: RunPlan, commit: string | null): string {
  const { name, given } = systemsCommand(plan) ?? { name: ['run', plan.scenario], given: optionsOf(plan) };
  const line = ['npx ballotproof', ...name.map(shellQuoted), ...given.flatMap(optionText)].join(' ');
  return `${line}${commit === null ? '' : `   # at ${commit}`}`;
}

function optionsOf(plan: RunPlan): readonly GivenOption[] {
  return [
    ['environment', plan.environment],
    ...systemOptions(plan),
    ['workload', plan.workload],
    ['values', plan.register.values],
    ['keys', plan.register.keys ?? null],
    ['value-size', plan.valueBytes ?? null],
    ['consistency', plan.consistency ?? null],
    ['resend', plan.resendFraction * 100],
    ['nemesis', plan.nemesis],
    ['nemesis-interval', plan.nemesisIntervalMs / 1000],
    ['clock', plan.clock],
    ['zones', plan.zones === undefined ? null : zonesText(plan.zones)],
    ['link-delay', linkDelayText(plan)],
    ['rate', plan.ratePerSecond],
    ['concurrency', plan.concurrency / (plan.pipeline ?? 1)],
    ['pipeline', plan.pipeline ?? null],
    ['op-timeout', plan.opTimeoutMs / 1000],
    ['time-limit', plan.timeLimitMs / 1000],
    ['seed', plan.seed],
  ];
}

function zonesText(zones: NonNullable<RunPlan['zones']>): string {
  return Object.entries(zones)
    .map(([name, nodes]) => `${name}=${nodes.join(',')}`)
    .join(';');
}

function linkDelayText({ nodes, linkDelayMs, linkDelaysMs: ms }: RunPlan): string | null {
  if (ms !== undefined) return JSON.stringify({ nodes, ms });
  return linkDelayMs > 0 ? String(linkDelayMs) : null;
}

/** An option without a name is an argument. */
function optionText([name, value]: GivenOption): readonly string[] {
  if (value === null) return [];
  if (value === true) return [`--${name}`];
  return [name === '' ? shellQuoted(String(value)) : `--${name} ${shellQuoted(String(value))}`];
}
