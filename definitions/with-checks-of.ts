import type { ClusterNode } from '#interfaces';
import type { Settings, SystemDefinition } from './definition.ts';
import { settingsWithSecrets } from './nodes/stored-settings.ts';
import { defaultSettings } from './nodes/versions.ts';
import { customWorkloadsOf } from './workload-definition.ts';

/** The keys with plain data that say what counts as a violation. */
const ruleKeys = [
  'alarms',
  'allowedAlarms',
  'allowedExits',
  'allowedAssertions',
  'promisesRecovery',
  'failoverSeconds',
  'recoverySeconds',
  'agreeSeconds',
  'maxClockSkew',
  'maxClockDrift',
  'leaderLog',
  'needs',
] as const;
const checkKeys: readonly string[] = [...ruleKeys, 'finalCheck', 'digest', 'localRead'];

/**
 * The nodes of a baseline, with the workloads and checks of the `tested` definition. `set`: the values of `--set` for that one. The
 * baseline keeps its clients of bundled workloads, because a change may alter the protocol, or add a bug to a client. Load `tested` with
 * the `routes` of the baseline. Otherwise its requests open connections of their own, and no run is the same on both builds.
 */
export function withChecksOf(baseline: SystemDefinition, tested: SystemDefinition, set: Settings): SystemDefinition {
  const asTested = callsOf(tested, set);
  const { finalCheck, digest, localRead, failStatuses, reachesOutside } = tested;
  const customWorkloads = customWorkloadsOf(tested);
  const clients = Object.entries(tested.workloads)
    .filter(([name]) => name in customWorkloads || !(name in baseline.workloads))
    .map(([name, open]) => [name, asTested(open)] as const);
  return {
    ready: baseline.ready,
    ...Object.fromEntries(Object.entries(baseline).filter(([key]) => !checkKeys.includes(key))),
    ...Object.fromEntries(ruleKeys.flatMap((key) => (tested[key] === undefined ? [] : [[key, tested[key]]]))),
    ...(finalCheck !== undefined && { finalCheck: { ...finalCheck, script: asTested(finalCheck.script) } }),
    ...(digest !== undefined && { digest: asTested(digest) }),
    ...(localRead !== undefined && { localRead: asTested(localRead) }),
    ...(failStatuses !== undefined && {
      failStatuses: [...new Set([baseline.failStatuses ?? [], failStatuses].flat())],
    }),
    ...(baseline.reachesOutside === true && { reachesOutside: reachesOutside === true }),
    ...(tested.startsPrograms === true && { startsPrograms: true }),
    sendsOnlyRequests: baseline.sendsOnlyRequests === true && tested.sendsOnlyRequests === true,
    secrets: [...new Set([baseline.secrets ?? [], tested.secrets ?? []].flat())],
    ...(tested.pasted !== undefined && { pasted: tested.pasted }),
    customWorkloads,
    workloads: { ...baseline.workloads, ...Object.fromEntries(clients) },
  };
}

type NodeCall<Rest extends readonly unknown[], Result> = (at: ClusterNode, s: Settings, ...rest: Rest) => Result;

/** Lets the functions of `tested` talk to the nodes of another definition, with their own settings. */
export function callsOf(
  tested: SystemDefinition,
  set: Settings,
): <Rest extends readonly unknown[], Result>(call: NodeCall<Rest, Result>) => NodeCall<Rest, Result> {
  const settings = settingsWithSecrets({ ...defaultSettings(tested), ...set });
  return (call) =>
    (at, s, ...rest) => {
      for (const node of at.cluster ?? [at]) tested.routes?.nodes.add(node);
      return call(at, { ...s, ...settings }, ...rest);
    };
}
