import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  composeSources,
  type DefinedRunPlan,
  firstBuildObstacle,
  holdsCode,
  type LoadedDefinition,
  launchOf,
  type Settled,
  secretsOfRun,
  sharedLaunch,
  storedSetting,
  systemOf,
  withChecksOf,
} from '#definitions';
import { isObject, textIn } from '#foundation';
import type { RunPlan, TestedSystem } from '#harness/plan';
import type { BaselineSystem } from '#harness/search';
import { loadDefinition } from './load-definition.ts';

/**
 * The system that `--baseline` names, for the plans of the `tested` one. `given`: the values of `--set`. A setting may choose the build, so
 * the nodes of the baseline get only those for which both definitions have the same default. Both share one look, because they share their plans.
 * @throws UsageError
 */
export async function baselineSystem(
  source: string,
  tested: string,
  given: readonly string[],
  settled?: Settled,
): Promise<BaselineSystem> {
  const old = await loadDefinition(source, { settled });
  const now = await loadDefinition(tested, { beside: old, settled });
  const alone = await systemOf({ ...old, first: old.definition });
  const successor = await systemOf({ ...(await loadDefinition(tested, { settled })), first: old.definition });
  const isShared = (setting: string): boolean => {
    const [key = ''] = setting.split('=');
    return old.definition.settings?.[key] === now.definition.settings?.[key];
  };
  /** By the settings of the tested system. */
  const checked = new Map<string, TestedSystem>();
  const checkedWith = async ({ system: { set }, nodes }: DefinedRunPlan): Promise<TestedSystem> => {
    const key = JSON.stringify(set);
    const known = checked.get(key);
    if (known !== undefined) return known;
    const testedSecrets = secretsOfRun(now, { set, nodes, composed: await composeSources(now.name, now.definition) });
    const definition = withChecksOf(old.definition, now.definition, set);
    const system = await systemOf({ ...old, definition, testedSecrets, first: old.definition });
    checked.set(key, system);
    return system;
  };
  const planOf = (system: TestedSystem, plan: DefinedRunPlan): DefinedRunPlan => {
    const { set, quorums, changeThrough, changeTo } = plan.system;
    const shared = Object.entries(set)
      .map(([key, value]) => `${key}=${value}`)
      .filter(isShared);
    const asked = { environment: plan.environment, workload: plan.workload, set: shared };
    const own = (system.plan(asked, plan.scenario).own as DefinedRunPlan).system;
    return {
      ...plan,
      system: {
        ...own,
        ...(quorums && { quorums }),
        ...(changeThrough && { changeThrough }),
        ...(changeTo && { changeTo }),
      },
    };
  };
  const openAlone = (plan: RunPlan): ReturnType<TestedSystem['open']> =>
    alone.open(planOf(alone, plan as DefinedRunPlan));
  const launchesOf = ({ environment, system }: DefinedRunPlan) => {
    const set = Object.fromEntries(Object.entries(system.set).filter(([key]) => isShared(key)));
    return { set, own: launchOf(now, environment, system), first: launchOf(old, environment, { set, image: null }) };
  };
  const definitions = { old: await keysOf(old), now: await keysOf(now) };
  const hasSamePreparation = preparationIn(definitions.old) === preparationIn(definitions.now);
  return {
    source,
    tested,
    ...(isYaml(old) === isYaml(now) && { definitions }),
    title: [source, ...given.filter(isShared).map((setting) => storedSetting(setting, now.definition))].join(' --set '),
    openAlone,
    open: async (one) => {
      // An adapter has workloads and checks of its own.
      if ((old.adapted ?? now.adapted) !== undefined) return openAlone(one);
      const { set } = (one as DefinedRunPlan).system;
      const system = await checkedWith(one as DefinedRunPlan);
      const plan = planOf(system, one as DefinedRunPlan);
      const checksOf = { source: fromAnywhere(now), set };
      const withChecks: DefinedRunPlan = { ...plan, system: { ...plan.system, checksOf } };
      return system.open(withChecks);
    },
    sharedLaunch: (one, seen) => {
      const { own, first } = launchesOf(one as DefinedRunPlan);
      // A run that begins as the baseline reads its files by design.
      const shared = one.firstBuild === undefined && hasSamePreparation ? sharedLaunch(own, first, seen) : null;
      if (shared === null) return null;
      const { paths, hasSameImageNames } = shared;
      return { now: paths[0], baseline: paths[1], runsImage: own.form === 'image', hasSameImageNames, holdsCode };
    },
    asFirstBuild: (plan) => {
      if ((old.adapted ?? now.adapted) !== undefined) return { obstacle: 'an adapter starts the nodes' };
      const { set, ...launches } = launchesOf(plan as DefinedRunPlan);
      const obstacle = firstBuildObstacle(launches);
      return obstacle === null ? { source: fromAnywhere(old), set } : { obstacle };
    },
    openSuccessor: (plan) => successor.open(plan),
  };
}

function isYaml({ source, adapted }: LoadedDefinition): boolean {
  return adapted === undefined && /\.(?:ya?ml|json)$/i.test(source);
}

/** The loader turns many keys of a YAML file into functions, which all read alike. */
async function keysOf(loaded: LoadedDefinition): Promise<unknown> {
  if (!isYaml(loaded)) return loaded.definition;
  const { parse } = await import('yaml');
  return parse(textIn(loaded.source), { merge: true, logLevel: 'silent' });
}

/** The steps of `prepare` may configure a server. */
function preparationIn(keys: unknown): string {
  const roles = isObject(keys) && isObject(keys['roles']) ? Object.values(keys['roles']) : [];
  const steps = [keys, ...roles].flatMap((one) => (isObject(one) ? (one['prepare'] ?? []) : []));
  return JSON.stringify(steps, (_key, value: unknown) => (typeof value === 'function' ? String(value) : value));
}

/** The controller of a simulation has another working directory. A link to a definition keeps its own folder. */
function fromAnywhere({ source, isBundled = false }: LoadedDefinition): string {
  return isBundled ? source : join(realpathSync(dirname(source)), basename(source));
}
