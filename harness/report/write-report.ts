import { rmSync, writeFileSync } from 'node:fs';
import { type ExplanationForms, explanationForms, type Op, readHistory } from '#checker';
import { fileTextOrNull, isObject, jsonOrNull } from '#foundation';
import type { SystemDrawing } from '#interfaces';
import { nemesisEvent } from '../judge/fault-windows.ts';
import type { JudgedRun, Judgement } from '../judge/judge-run.ts';
import { nemesisLines } from '../judge/nemesis-lines.ts';
import { traitsOf } from '../plan/environment-traits.ts';
import { nodeFiles } from '../run/run-observations.ts';
import { type RunFiles, writeJson } from '../run/run-store.ts';
import { readObservations } from '../run/stored-run.ts';
import { type Cause, causeOf } from './cause/cause.ts';
import { blamedIn } from './cause/moment.ts';
import { writeMessages } from './messages/write-messages.ts';
import { logEvents } from './page/log-events.ts';
import { overviewSvg } from './page/overview-svg.ts';
import { pageData } from './page/page-data.ts';
import { pageLogs } from './page/page-logs.ts';
import { reportPage } from './page/report-page.ts';
import { reproduceLine } from './reproduce-line.ts';
import { type Reader, summaryText } from './summary.ts';

/** The content of `results.json` and the output of `--json`. */
export type RunResults = Readonly<{
  version: 1;
  sentence: string;
  directory: string;
  commit: string | null;
  reproduce: string;
}> &
  Judgement;

export type WrittenReport = Readonly<{ results: RunResults; cause: Cause; summaryFor: (reader: Reader) => string }>;

/**
 * Writes `results.json` and `summary.txt` and returns both, and draws the run in `report.html` and `report.svg`. Explains an invalid
 * history in `violation.html` and the related files. `aroundMs`: the time at which the page shows the messages, if the run has them.
 */
export async function writeReport(
  run: Pick<JudgedRun, 'files' | 'profile'>,
  judgement: Judgement,
  commit: string | null,
  aroundMs?: number,
): Promise<WrittenReport> {
  const { files, profile } = run;
  const { directory } = files;
  const reproduce = reproduceLine({ plan: judgement.plan, profile }, commit, directory);
  const explanations = judgement.facts.verdicts.flatMap(({ verdict }) => verdict.explanations ?? []);
  const explained = judgement.facts.verdicts.find(({ verdict }) => verdict.explanations !== undefined);
  const explanation = explanationForms(explanations, explained?.verdict.anomaly);
  const violation = writeViolation(files, explanation);
  const blamed = blamedOperations(judgement);
  const { ops } = await readHistory(files.history);
  const observations = readObservations(files);
  const leaders = observations?.leaders ?? [];
  const data = pageData(ops, { nodes: judgement.plan.nodes, windows: judgement.facts.windows, blamed, leaders });
  const logs = pageLogs(nodeFiles(files, judgement.plan.nodes, observations), {
    events: logEvents(ops, data, leaders),
    exits: judgement.facts.unexpectedExits,
    isVirtual: traitsOf(judgement.plan.environment).isVirtual,
  });
  const messages = await writeMessages(files, { ops, blamed, logs, aroundMs });
  const cause = causeOf(judgement, {
    ops,
    logs,
    notReady: observations?.notReady ?? null,
    needed: neededWindows(files),
  });
  const heading = { version: 1, sentence: cause.sentence, directory, commit, reproduce } as const;
  // The judgement may be the results of an earlier report.
  const results = { ...heading, ...judgement, sentence: cause.sentence };
  writeFileSync(
    files.report.html,
    reportPage({
      judgement,
      data,
      logs,
      messages,
      cause,
      reproduce,
      explanation,
      drawing: drawingOf(run, judgement, ops),
    }),
  );
  writeFileSync(files.report.svg, overviewSvg(data).text);
  const summaryFor = (reader: Reader): string =>
    summaryText(judgement, { directory, reproduce, cause, page: files.report.html, violation }, reader);
  writeJson(files.results, results);
  writeFileSync(files.summary, summaryFor('file'));
  return { results, cause, summaryFor };
}

/** The positions of the invocations in the violation that the page explains, and zooms to. */
export function blamedOperations({ facts }: Pick<Judgement, 'facts'>): ReadonlySet<number> {
  const [first] = facts.verdicts.flatMap(({ verdict }) => verdict.explanations ?? []);
  return new Set(first === undefined ? [] : blamedIn(first).map(({ invokeIndex }) => invokeIndex));
}

/** The instance at fault as a picture; null: no instance has a violation, or the system draws none. */
function drawingOf(
  { files, profile }: Pick<JudgedRun, 'files' | 'profile'>,
  { plan, facts }: Judgement,
  ops: readonly Op[],
): SystemDrawing | null {
  const { violation } = facts.system;
  if (violation === null || profile.draw === undefined) return null;
  const faults = ops.flatMap((op) => {
    const event = nemesisEvent(op);
    const lines = event === null ? [] : nemesisLines(event, plan.nodes);
    return lines.map((line) => ({ atMs: op.timeNs / 1e6, ...line }));
  });
  const { directory } = files;
  return profile.draw(nodeFiles(files, plan.nodes, readObservations(files)), violation, {
    ops,
    faults,
    directory,
  });
}

/**
 * Writes the explanation of an invalid history and returns its page. Null: the history is not invalid, and older
 * explanations are removed.
 */
function writeViolation({ violation }: RunFiles, forms: ExplanationForms | null): string | null {
  if (forms === null) {
    for (const file of Object.values(violation)) rmSync(file, { force: true });
    return null;
  }
  writeFileSync(violation.html, forms.html);
  if (forms.svg === null) rmSync(violation.svg, { force: true });
  else writeFileSync(violation.svg, forms.svg);
  writeFileSync(violation.minimal, forms.minimal.join(''));
  return violation.html;
}

/** The numbers of the fault windows that `shrink` has shown to be needed. Null: the run is not a result of `shrink`. */
export function neededWindows({ shrink }: RunFiles): readonly number[] | null {
  const stored = jsonOrNull(fileTextOrNull(shrink) ?? '');
  const faults = isObject(stored) && isObject(stored['shrunk']) ? stored['shrunk']['faults'] : null;
  if (!Array.isArray(faults)) return null;
  return faults.flatMap((fault: unknown) =>
    isObject(fault) && fault['isNeeded'] === true ? [Number(fault['window'])] : [],
  );
}
