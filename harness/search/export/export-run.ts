import { existsSync, statSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readHistory, type VerdictKind } from '#checker';
import {
  declaredSecrets,
  fileTextOrNull,
  gistOfLine,
  hasDataSecrets,
  isObject,
  OperatingError,
  orElse,
  readJson,
} from '#foundation';
import { type JudgedRun, type Told, workloadOfRun } from '#harness/judge';
import {
  blamedOperations,
  neededWindows,
  quoted,
  readShrunk,
  reproduceLine,
  resultsPath,
  stepsOf,
  writeReport,
} from '#harness/report';
import type { TestRunner } from '#harness/run';
import { type RunFiles, readObservations, runFiles } from '#harness/stored';
import { anomalyName } from '../lab/anomaly-name.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { tallyText } from '../lab/tally.ts';
import { cleanedLines } from './cleaned-lines.ts';
import { archived } from './cleaners.ts';
import { type Content, contentsOf, pageName } from './contents.ts';
import { issuePage, type Trial } from './issue-page.ts';
import type { Account } from './private-texts.ts';
import type { Replacer } from './replacer.ts';
import { type LeftOut, Stage } from './stage.ts';
import { stageRun } from './stage-run.ts';
import { tryCopy } from './try-copy.ts';
import { writeArchive } from './write-archive.ts';

export type ExportRequest = Readonly<{
  /** The archive; absent: a name of its own in the working directory. */
  out?: string | undefined;
  /** That of Ballotproof. */
  version: string;
  account: Account;
  runner: TestRunner;
  /** Reads a stored run with its system. */
  read: (files: RunFiles) => JudgedRun;
  /** The same run as `replay` takes it, with the definition at `source`. */
  open: (directory: string, source: string) => Promise<RepeatableRun | null>;
}>;

/** The output of `export --json`. `page`: its name in the archive. `trial` null: the nodes were real. */
export type ExportedRun = Readonly<{
  version: 1;
  archive: string;
  sizeBytes: number;
  page: string;
  verdict: VerdictKind;
  sentence: string;
  exitWords?: Told['exitWords'];
  isShrunk: boolean;
  trial: Trial | null;
  members: readonly string[];
  contents: readonly Content[];
  leftOut: readonly LeftOut[];
  /** The files of the project that a replay needs, and that the page only names. */
  missing: readonly string[];
  /** What the user has to look at before sending it. */
  warnings: readonly string[];
}>;

/** Writes the archive of a run of a definition. Null: that was interrupted. @throws UsageError, OperatingError */
export async function exportRun(run: RepeatableRun, request: ExportRequest): Promise<ExportedRun | null> {
  const { version, account, runner, read, open } = request;
  using stage = new Stage();
  const staged = await stageRun(stage, run, account);
  const { clean, system, record, missing, secrets } = staged;
  const copy = read(runFiles(stage.pathOf(archived.run)));
  const { files, plan } = copy;
  const judged = { ...staged.results, reproduce: reproduceLine(copy, null, archived.run) };
  const repeatable = record === null ? null : await open(files.directory, staged.source);
  const declared = Object.keys(declaredSecrets(secrets));
  // No search finds every encoding of a secret in a message.
  const hasSecrets = hasDataSecrets(secrets);
  const tried =
    repeatable &&
    (await tryCopy(stage, { stored: run, copy: repeatable }, { runner, hasSecrets, clean: clean.output }));
  if (runner.stop.aborted) return null;

  // The reports are made anew, because they have private text in shortened and encoded forms.
  const { results, cause } = await writeReport(copy, judged, judged.commit);
  addReports(stage, files, clean.paths);
  leaveOutPrivate(stage, clean.paths);
  const hasRecord = stage.members.has(`${archived.run}/simulation.json`);
  const trial = tried && {
    reason: hasRecord ? tried.reason && clean.output(tried.reason) : 'the record of the simulation had to be left out.',
  };
  const shrunk = readShrunk(files);
  const words = [system, anomalyName(results) ?? results.verdict, plan.seed].join('-');
  const archive = resolve(request.out ?? `${words.toLowerCase().replaceAll(/[^a-z\d]+/g, '-')}.tar.gz`);
  const name = basename(archive, '.tar.gz');
  const contents = contentsOf([pageName, ...stage.members]);
  const leftOut = stage.leftOut.map(({ what, why }) => ({ what: clean.output(what), why }));
  const steps = stepsOf({
    facts: results.facts,
    ops: (await readHistory(files.history)).ops,
    leaders: readObservations(files)?.leaders ?? [],
    needed: neededWindows(files) ?? [],
    blamed: blamedOperations(results),
    failed: cause.failed,
  });
  const { parts } = await workloadOfRun(run.plan, (await run.open(run.plan)).profile);
  const page = issuePage({
    name,
    system,
    version,
    results,
    cause,
    steps,
    record,
    trial,
    missing,
    contents,
    leftOut,
    shrunk: shrunk && { ...shrunk, rate: tallyText(shrunk.tally) },
    versionLine: versionLine(files, plan.nodes),
    images: imagesOf(files),
    workloads: parts.map(({ name: workload, description }) => clean.output(`${workload}: ${description}`)),
    hasProject: staged.hasProject,
    secrets: [...declared, ...staged.standIns],
  });
  stage.put(pageName, clean.paths(page));
  await writeArchive(stage, name, archive);
  return {
    version: 1,
    archive,
    sizeBytes: statSync(archive).size,
    page: `${name}/${pageName}`,
    verdict: results.verdict,
    sentence: cause.sentence,
    exitWords: cause.exitWords,
    isShrunk: shrunk !== null,
    trial,
    members: [...stage.members].toSorted(),
    contents,
    leftOut,
    missing: missing.map((file) => file.name).filter((file) => file.startsWith(`${archived.project}/`)),
    warnings: [
      ...(staged.showsCredential
        ? ['The definition or a setting seems to have a password or a key. It stays, unless "secrets" names it.']
        : []),
      ...clean.keptNames.map((kept) => `The name "${kept}" stays, because the plan of the run has the same word.`),
    ],
  };
}

/** The texts name the stage. */
function addReports(stage: Stage, files: RunFiles, clean: Replacer): void {
  const { summary, report, violation, messages } = files;
  const paths = [
    resultsPath(files),
    summary,
    ...Object.values(report),
    ...Object.values(violation),
    messages.text,
    messages.packets,
  ];
  for (const path of paths.filter((one) => existsSync(one))) {
    const name = relative(stage.root, path);
    stage.put(name, path === messages.packets ? stage.read(name) : cleanedLines(stage.read(name), clean).bytes);
  }
}

/** The last search, also in binary and compressed members. @throws OperatingError RUN_UNREADABLE */
function leaveOutPrivate(stage: Stage, clean: Replacer): void {
  for (const name of stage.members) {
    const bytes =
      name === `${archived.run}/trace.gz` ? orElse(() => gunzipSync(stage.read(name)), null) : stage.read(name);
    if (bytes === null) stage.leaveOut(name, 'it is damaged');
    if (bytes === null) continue;
    if (clean(name) === name && cleanedLines(bytes, clean).changes.length === 0) continue;
    if (name === `${archived.run}/plan.json`)
      throw new OperatingError(
        'RUN_UNREADABLE',
        'the plan of this run has a private path or a secret where a replay needs it. Change that, and make the run again.',
      );
    stage.leaveOut(name, 'it holds a path or a secret that cannot be replaced');
  }
}

/** Most servers log their version when they start. */
function versionLine(files: RunFiles, [node = '']: readonly string[]): string | null {
  const lines = fileTextOrNull(join(files.nodes, node, 'node.log'))?.split('\n', 200) ?? [];
  const pattern = /[\w.-]*\W?version\W{1,4}v?\d+\.\d+[\w.+-]*/i;
  const line = lines.find((one) => pattern.test(one));
  return line === undefined
    ? null
    : line.startsWith('{')
      ? (pattern.exec(line)?.[0].replace(/"\s*:\s*"/, ' ') ?? null)
      : quoted(gistOfLine(line), 160);
}

function imagesOf({ images }: RunFiles): readonly string[] {
  const ids = readJson(images);
  return isObject(ids) ? [...new Set(Object.values(ids).map(String))] : [];
}
