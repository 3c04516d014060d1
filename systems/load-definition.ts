import { existsSync } from 'node:fs';
import { basename, extname } from 'node:path';
import {
  composeSources,
  customWorkloadsOf,
  type DefinedRunPlan,
  definitionIn,
  isMaelstromSource,
  type LoadedDefinition,
  loadMaelstrom,
  plannedSetUp,
  type Settled,
  type Spoken,
  type SystemDefinition,
  testedDefinition,
  withChecksOf,
  withClientsOf,
} from '#definitions';
import { importDefault, moduleUrl, nearestWord, orElse, type Secrets, UsageError } from '#foundation';
import { partialResults } from '#harness/report';
import { findDefinition, type RunFiles } from '#harness/stored';
import { upgradeModule } from '#upgrade';
import { knownSystems } from './known-systems.ts';
import { spokenDefinition } from './spoken-definition.ts';

/** The program that runs a definition in the simulator. It loads the definition again. */
export const controller: URL = moduleUrl('systems/simulated-controller.ts');

/**
 * The definition that `--system` names: a bundled system (`etcd`, also `systems/etcd`), or a file. Its HTTP clients share the connections
 * of the definition `beside` it. `spoken`: as in `spokenDefinition`. `settled` completes a definition with `look`.
 * @throws UsageError with a description of the problem
 */
export async function loadDefinition(
  source: string,
  {
    beside,
    spoken,
    settled,
  }: Readonly<{ beside?: LoadedDefinition; spoken?: Spoken | undefined; settled?: Settled | undefined }> = {},
): Promise<LoadedDefinition> {
  if (isMaelstromSource(source)) return { ...loadMaelstrom(source), controller };
  const known = source.replace(/^(\.\/)?systems\//, '').replace(/\/$/, '');
  const load = Object.hasOwn(knownSystems, known) ? knownSystems[known] : undefined;
  if (load !== undefined) return { name: known, source: known, definition: await load(), isBundled: true, controller };
  if (!existsSync(source)) throw new UsageError(unknownSystem(source));
  const name = basename(source, extname(source));
  const definition = await spokenDefinition(
    name,
    await definitionIn(source, beside?.definition.routes, settled),
    spoken,
    settled?.reported,
  );
  return { name, source, definition, settled, controller };
}

/** The system of a plan, whose definition or set-up is now at `source`. `secrets`: as in `KnownSecrets`. @throws UsageError */
export async function plannedSystem(
  plan: DefinedRunPlan,
  source: string,
  secrets?: Secrets,
): Promise<ReturnType<typeof testedDefinition>> {
  const { isSetUp = false, checksOf, settled } = plan.system;
  if (isSetUp) return plannedSetUp(plan, source, { controller, secrets });
  const spoken = secrets && plan.system.spoken && { cluster: plan.system.spoken, secrets };
  const own = await loadDefinition(source, { spoken, settled });
  const composed = secrets === undefined ? await composeSources(own.name, own.definition) : undefined;
  const loaded = { ...own, composed, secrets, ...(await firstBuildOf(plan, spoken)) };
  if (checksOf === undefined) return testedDefinition(loaded);
  const { definition: tested } = await loadDefinition(checksOf.source, { beside: loaded, spoken, settled });
  const combined = checksOf.hasClients === true ? withClientsOf : withChecksOf;
  return testedDefinition({ ...loaded, definition: combined(loaded.definition, tested, checksOf.set) });
}

/** @throws UsageError */
async function firstBuildOf(
  { firstBuild }: DefinedRunPlan,
  spoken?: Spoken,
): Promise<Readonly<{ first?: LoadedDefinition['definition'] }>> {
  if (firstBuild === undefined) return {};
  const { source } = firstBuild;
  if (!Object.hasOwn(knownSystems, source) && !existsSync(source))
    throw new UsageError(
      `this run begins with the baseline ${source}, which is missing. Check it out and build it there.`,
    );
  return { first: (await loadDefinition(source, { spoken })).definition };
}

/** The source that loads the definition of a stored run here, whose `--system` was `source`. @throws UsageError */
export function storedSource(files: RunFiles, source: string): string {
  if (Object.hasOwn(knownSystems, source) || isMaelstromSource(source)) return source;
  const madeIn = orElse(() => partialResults(files).directory, undefined);
  const found = findDefinition(files, source, madeIn);
  if (found === null)
    throw new UsageError(
      `the definition ${source} of this run cannot be read here. Start in its project, or give "replay" and "shrink" its path with --system.`,
    );
  if (found.startsWith(`${files.project}/`))
    process.stderr.write(`${source} is not here, so the copy in ${files.project} is used; --system names another.\n`);
  return found;
}

/**
 * The custom workloads of a stored run, from its `storedSource`. No node starts, so the other keys of a module are not checked.
 * @throws UsageError
 */
export async function storedWorkloads(source: string): Promise<ReturnType<typeof customWorkloadsOf>> {
  const isModule = !Object.hasOwn(knownSystems, source) && existsSync(source) && !/\.(ya?ml|json)$/i.test(source);
  if (!isModule) return customWorkloadsOf((await loadDefinition(source)).definition);
  const { exported } = await importDefault(source, 'definition');
  return customWorkloadsOf(upgradeModule(exported ?? {}) as SystemDefinition);
}

function unknownSystem(source: string): string {
  if (source === 'paxos') return 'this needs a definition, and the built-in node has none; give the file of one.';
  const names = Object.keys(knownSystems);
  const nearest = nearestWord(source, names);
  const hint = nearest === null ? '' : ` Did you mean "${nearest}"?`;
  return `--system ${source}: there is no file or system with that name.${hint} Known: ${names.join(', ')}.`;
}
