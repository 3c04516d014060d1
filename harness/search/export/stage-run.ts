import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  credential,
  fileTextOrNull,
  packageRoot,
  type Secrets,
  standInVariables,
  UsageError,
  withoutStandIns,
} from '#foundation';
import { loggedNodes, type RunPlan, storedPlan } from '#harness/plan';
import { type RunResults, resultsPath, storedResults } from '#harness/report';
import {
  type DefinitionPaths,
  definitionPlace,
  planAsStored,
  type RunFiles,
  readObservations,
  readSimulationRecord,
  type SimulationRecord,
} from '#harness/stored';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { cleanedRecord } from './cleaned-record.ts';
import { archived, type Cleaners, cleanersFor } from './cleaners.ts';
import { copyRun } from './copy-run.ts';
import { type Account, privateTexts } from './private-texts.ts';
import { addScripts, type InputFile, lendFiles, namedFiles, recordedFiles } from './project-files.ts';
import { replacedInJson } from './replacer.ts';
import type { Stage } from './stage.ts';

/** The cleaned copy of a run, which has no reports yet. */
export type StagedRun = Readonly<{
  clean: Cleaners;
  /** The name of the system, and the value of `--system` that loads it from the stage. */
  system: string;
  source: string;
  results: Omit<RunResults, 'plan'> & Readonly<{ plan: RunPlan }>;
  record: SimulationRecord | null;
  missing: readonly InputFile[];
  hasProject: boolean;
  secrets: Secrets;
  /** The variables for which the definition and the settings have stand-ins. */
  standIns: readonly string[];
  /** Whether the definition or a setting still seems to have a password. */
  showsCredential: boolean;
}>;

/** Copies a run of a definition to the stage, with all that a replay needs and may get. @throws UsageError, OperatingError */
export async function stageRun(stage: Stage, run: RepeatableRun, account: Account): Promise<StagedRun> {
  const { files, plan } = run;
  refuseLinks(files);
  const stored = storedResults(files);
  const record = readSimulationRecord(files);
  const { system, profile } = await run.open(plan);
  const { secrets = {} } = system;
  // The source of a node for Maelstrom is its program, after a prefix.
  const [, prefix = '', file = ''] = /^([a-z]+:(?=\/))?(.*)$/s.exec(profile.source) ?? [];
  const place = profile.isBundled === true ? null : definitionPlace(file, record?.definition);
  const { system: planned = {} }: RunPlan & Readonly<{ system?: Readonly<Record<string, unknown>> }> = plan;
  const project = record?.folders.project ?? null;
  const texts = privateTexts(account, {
    directories: [files.directory, stored.directory, join(stage.root, archived.run)],
    projects: [project ?? [], place?.project ?? [], stage.pathOf(archived.project)].flat(),
    record,
    observations: readObservations(files),
    secrets,
  });
  const clean = cleanersFor(
    { ...texts, others: [...texts.others, stage.temporary, ...(place === null ? [] : [dirname(resolve(file))])] },
    {
      definition: place?.definition ?? '',
      planWords: JSON.stringify({ ...storedPlan(plan), system: profile.isBundled === true ? profile.name : '' }),
      isSimulated: record !== null,
    },
  );
  const definition = place && join(archived.project, clean.input(record?.definition ?? place.definition));
  const source = definition === null ? profile.source : prefix + definition;
  const own = { ...replacedInJson(planned, clean.input), source };
  const cleanedPlan: RunPlan & Readonly<{ system: object }> = { ...plan, system: own };
  // The history is read together with the plan that its run has stored.
  stage.putJson(join(archived.run, 'plan.json'), { ...planAsStored(files), system: own });

  const cleanedLines = { ...record?.cleanedLines, ...copyRun(stage, { files, nodes: loggedNodes(plan) }, clean) };
  const kept = [...stage.members].find(
    (name) => dirname(name) === archived.run && /^definition\b/.test(basename(name)),
  );
  if (definition !== null && kept !== undefined) stage.put(definition, stage.read(kept));
  const manual = new URL(`systems/${profile.name}/README.md`, packageRoot);
  if (profile.isBundled === true && existsSync(manual)) stage.put('system.md', readFileSync(manual));
  // A program without a definition has no project in its record.
  const located = record && {
    ...record,
    folders: { ...record.folders, project: project ?? place?.project ?? null },
  };
  const cleaned = located && { ...cleanedRecord(located, clean.output), cleanedLines };
  if (cleaned !== null) stage.putJson(join(archived.run, 'simulation.json'), cleaned);

  const settings = JSON.stringify(planned['set'] ?? {});
  const inputs =
    located === null
      ? await filesOfRealRun(place, { settings, hasText: prefix === '', clean, secrets })
      : await recordedFiles(located, place, { clean, secrets });
  // The scripts of a bundled system come with Ballotproof.
  const needed = inputs.filter(({ name }) => profile.isBundled !== true || !name.startsWith(`${archived.project}/`));
  const missing = profile.keepsScripts === false ? needed : addScripts(stage, needed, { clean, secrets });
  if (record !== null) lendFiles(stage, missing, place);
  const written = `${JSON.stringify(own)}\n${kept === undefined ? '' : stage.read(kept).toString()}`;
  return {
    clean,
    system: clean.output(profile.name),
    source: definition === null ? source : prefix + stage.pathOf(definition),
    results: { ...replacedInJson(stored, clean.output, clean.paths), plan: cleanedPlan },
    record: cleaned,
    missing,
    hasProject: place !== null,
    secrets,
    standIns: standInVariables(written),
    showsCredential: credential.test(withoutStandIns(written, () => '[]')),
  };
}

/** `hasText`: the file at `place` is a definition, and not the program itself. */
async function filesOfRealRun(
  place: DefinitionPaths | null,
  { settings, hasText, ...hiding }: Readonly<{ settings: string; hasText: boolean; clean: Cleaners; secrets: Secrets }>,
): Promise<readonly InputFile[]> {
  if (place === null) return [];
  const text = hasText ? fileTextOrNull(join(place.project, place.definition)) : basename(place.definition);
  return namedFiles(`${text} ${settings}`, place, hiding);
}

/** @throws UsageError */
function refuseLinks(files: RunFiles): void {
  const { plan, history, observations, simulation } = files;
  const paths = [plan, history, resultsPath(files), observations, simulation];
  const link = paths.find((path) => lstatSync(path, { throwIfNoEntry: false })?.isFile() === false);
  if (link !== undefined)
    throw new UsageError(`${link} is not a regular file, and export follows no links. Replace it with a copy.`);
}
