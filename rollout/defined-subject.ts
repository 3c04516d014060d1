import {
  changeMethodOf,
  type DefinedRunPlan,
  declaredQuorums,
  effectiveSettings,
  type LoadedDefinition,
  quorumModelOf,
  systemOf,
  unpassable,
  whyUnchangeable,
  withImpliedSettings,
  zooCfgNamed,
} from '#definitions';
import { votingNodes } from '#nemesis';
import { majority, systemJson } from '#quorums';
import { promisedSettings } from './certify/promised-settings.ts';
import type { QuorumSubject, SubjectOptions } from './quorum-subject.ts';

/** What `quorum certify` and `quorum measure` need to know of a definition. `system`: as the user named it. @throws UsageError */
export async function definedSubject(
  loaded: LoadedDefinition,
  system: string,
  options: SubjectOptions,
): Promise<QuorumSubject> {
  const { name, definition } = loaded;
  const workloads = Object.keys(definition.workloads);
  const addedSettings = promisedSettings(definition, options.set ?? []);
  const set = [...addedSettings, ...withImpliedSettings(definition, options.today, options.set)];
  const changeMethod = changeMethodOf(definition, Object.fromEntries(set.map((one) => one.split(/=(.*)/s, 2))));
  return {
    tested: await systemOf(loaded),
    system,
    isBuiltIn: false,
    nodesWords: 'your nodes',
    limits: [],
    workload: ['register', 'append'].find((one) => workloads.includes(one)) ?? workloads[0] ?? 'register',
    logsVotes: definition.claims !== undefined,
    hasOwnSimulator: false,
    set,
    addedSettings,
    settings: effectiveSettings(definition, set),
    controlFlags: [],
    model: quorumModelOf(definition),
    whyNotGiven: (quorums) => unpassable(quorums, name, definition),
    changeMethod,
    whyUnchangeable: (settings) => {
      if (changeMethod !== 'reconfig' && zooCfgNamed(options.today)?.allowsReconfig === true)
        return 'your servers change by "reconfig", and these nodes do not. Leave out --system and --set reconfig, or add "reconfigure" to the definition';
      if (changeMethod === 'unknown') return null;
      return whyUnchangeable(settings, definition, changeMethod)?.replace(/\.$/, '') ?? null;
    },
    quorumsOf: (plan) =>
      declaredQuorums((plan as DefinedRunPlan).system) ?? {
        kind: 'cardinality',
        ...majority(votingNodes(plan).length),
        fast: null,
      },
    withQuorums: (plan, quorums): DefinedRunPlan => ({
      ...plan,
      system: { ...(plan as DefinedRunPlan).system, quorums: systemJson(quorums) },
    }),
  };
}
