import { setImmediate } from 'node:timers/promises';
import type { ClockMode, CollectedNode, HarnessRecord, SystemWitness } from '#interfaces';
import { plannedNeeds, type Schedule } from '#nemesis';
import { usesFastRounds } from '#quorums';
import { asTransaction } from '../../data-types.ts';
import type { PaxosFiles } from '../../paxos-files.ts';
import type { PaxosSettings } from '../../paxos-system.ts';
import type { PaxosPlan } from '../../plan/paxos-plan.ts';
import { type Call, callsByName } from './calls.ts';
import { checkHeals } from './check-heals.ts';
import { checkLeaders } from './check-leaders.ts';
import { checkLinks } from './check-links.ts';
import { checkNodes } from './check-nodes.ts';
import { checkResends } from './check-resends.ts';
import { checkSilence } from './check-silence.ts';
import { compareRequests } from './compare-requests.ts';
import { type InjectedFault, injectedFaults } from './injected-faults.ts';
import { readTraffic } from './recorded-seen-traffic.ts';
import { explainsHistory, placesAllReads, replayLog } from './replay-log.ts';
import { withAnswers } from './replayed-answers.ts';
import { inRunTime, timedLives } from './run-times.ts';
import type { NodeTraffic } from './seen-traffic.ts';

/** The part of a run's plan that is compared with the nodes' observations. */
export type WitnessedPlan = PaxosSettings &
  Partial<Pick<PaxosPlan, 'messages'>> &
  Readonly<{
    clock: ClockMode | null;
    schedule: Schedule;
    workload?: string;
    resendFraction?: number;
    concurrency?: number;
    pipeline?: number;
    linkDelayMs?: number;
    linkDelaysMs?: readonly (readonly number[])[];
  }>;

/** For these workloads the witness has rules of its own. For any other, it derives the answers as the clients do. */
const withOwnRules = /^(counter|monotonic|unique-ids|bank|((single|keyed)-)?(set|queue|lock))$/;

/** The files of the nodes, raw and decoded. */
export type WitnessedFiles = Readonly<{
  files: readonly CollectedNode[];
  paxos: Pick<PaxosFiles, 'traces' | 'journals'>;
}>;

/**
 * Derives the harness's statements about the run again from the nodes' files, and compares the two. A broken node causes no
 * contradiction, because it still records its inputs.
 */
export async function witnessRun(
  plan: WitnessedPlan,
  { files, paxos: { traces, journals } }: WitnessedFiles,
  { ops, digests, alarms }: HarnessRecord,
): Promise<SystemWitness> {
  const { protocol, quorums, messages = null } = plan;
  const contradictions =
    usesFastRounds(quorums) === protocol.startsWith('fast')
      ? []
      : [`the protocol ${protocol} was planned with quorums that do not fit it`];
  // The clients of a played scenario have their own names.
  const calls = messages === null ? callsOfRun(plan, ops) : new Map<string, Call>();
  const { doubts, isExplained, isCertain } = compareLog(traces, calls, digests ?? []);
  if (messages !== null) return { contradictions, explainsHistory: null, doubts, mistreatedNodes: [] };
  await setImmediate();
  const logged = new Set<string>();
  for (const { events } of traces) for (const { value } of events) logged.add(value);
  const disksLose = plannedNeeds(plan.schedule).has('disks');
  const seen = readTraffic(files, { nodes: plan.nodes, disksLose });
  const nodes = isExplained === false ? (withAnswers(seen, files, plan) ?? seen) : seen;
  // What a node does during one of many overlapping faults, or after it, says nothing about that fault.
  const faults = plan.schedule.kind === 'dense' ? [] : injectedFaults(ops);
  const endMs = (ops.at(-1)?.timeNs ?? 0) / 1e6;
  const hasAlarm = alarms.length > 0;
  contradictions.push(...(await contradictionsWith({ plan, calls, faults, nodes, logged, files, endMs, hasAlarm })));
  const mistreatedNodes = checkNodes({ plan, nodes, files, journals, faults, hasAlarm });
  return { contradictions, explainsHistory: isCertain ? isExplained : null, doubts, mistreatedNodes };
}

function callsOfRun(
  { concurrency, pipeline = 1, workload: names }: WitnessedPlan,
  ops: HarnessRecord['ops'],
): ReadonlyMap<string, Call> {
  const workloads = names?.split(',') ?? [];
  return callsByName(ops, concurrency === undefined ? undefined : { concurrency, pipeline }, ({ process, f }) => {
    const workload = workloads[(Number(process) % (concurrency ?? 1)) % workloads.length] ?? '';
    return withOwnRules.test(workload) ? null : asTransaction({ f, workload });
  });
}

/** Compares the log of the nodes with their digests and with the history. `isExplained` is null if they have no common log. */
function compareLog(
  traces: PaxosFiles['traces'],
  calls: ReadonlyMap<string, Call>,
  digests: NonNullable<HarnessRecord['digests']>,
): Readonly<{ doubts: readonly string[]; isExplained: boolean | null; isCertain: boolean }> {
  const log = replayLog(traces, calls, new Set(digests.map(({ applied }) => applied)));
  if (log === null) return { doubts: [], isExplained: null, isCertain: false };
  const doubts = digests
    .filter(({ applied, digest }) => (log.digests.get(applied) ?? digest) !== digest)
    .map(({ node, applied }) => `${node} has a state after instance ${applied} that does not match its log`);
  const isExplained = explainsHistory(log, calls);
  return { doubts, isExplained, isCertain: isExplained || placesAllReads(log, calls) };
}

type Compared = Readonly<{
  plan: WitnessedPlan;
  calls: ReadonlyMap<string, Call>;
  faults: readonly InjectedFault[];
  nodes: readonly NodeTraffic[];
  /** The values in the logs of the nodes. */
  logged: ReadonlySet<string>;
  files: readonly CollectedNode[];
  endMs: number;
  /** A node that has raised an alarm is silent afterwards, also on healed links. */
  hasAlarm: boolean;
}>;

async function contradictionsWith({
  plan,
  calls,
  faults,
  nodes,
  logged,
  files,
  endMs,
  hasAlarm,
}: Compared): Promise<readonly string[]> {
  const { clock, resendFraction = 0, linkDelayMs = 0, linkDelaysMs = [] } = plan;
  // With clocks of different speeds, the times of nodes and harness cannot be compared.
  const hasTimes = clock !== 'rate';
  const lives = timedLives(hasTimes ? nodes : nodes.filter((node) => node.clock === 'run'), calls);
  const ofRequests = nodes.length < plan.nodes.length ? [] : compareRequests(calls, inRunTime(nodes, lives), logged);
  await setImmediate();
  return [
    ...ofRequests,
    ...checkResends(calls, nodes, resendFraction),
    ...checkLinks(faults, lives, endMs),
    ...checkSilence(faults, lives, Math.max(linkDelayMs, ...linkDelaysMs.flat())),
    // An incarnation with too few commands has no times, and may be the one after the heal.
    ...(!hasAlarm &&
    nodes.every((node) => node.hasAllLives && node.lives.every((life) => lives.some((timed) => timed.life === life)))
      ? checkHeals(faults, lives, endMs)
      : []),
    ...(hasTimes ? await checkLeaders(faults, files, calls) : []),
  ];
}
