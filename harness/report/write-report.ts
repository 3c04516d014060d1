import { rmSync } from 'node:fs';
import { relative } from 'node:path';
import { type ExplanationForms, explanationForms, type Op } from '#checker';
import { type Answer, type Content, readJson } from '#foundation';
import { type JudgedRun, type Judgement, nemesisEvent, nemesisLines } from '#harness/judge';
import { storedPlan } from '#harness/plan';
import {
  nodeFiles,
  type RunFiles,
  readCosts,
  readObservations,
  runFiles,
  storeText,
  storeWhole,
} from '#harness/stored';
import type { SystemDrawing } from '#interfaces';
import type { BuildsCompared } from './builds-compared.ts';
import { type Cause, causeOf } from './cause/cause.ts';
import { readExplained } from './explained.ts';
import type { Twins } from './messages/twins.ts';
import { writeMessages } from './messages/write-messages.ts';
import { explainedList } from './page/explained-section.ts';
import { overviewSvg } from './page/overview-svg.ts';
import { pageFailure } from './page/page-failure.ts';
import { reportPage } from './page/report-page.ts';
import { reproduceLine, shownCommand } from './reproduce-line.ts';
import { runAnswer } from './run-answer.ts';
import { recordsAt, runRecords } from './run-records.ts';
import { sceneSvg } from './scene/scene-svg.ts';
import { neededWindows } from './shrunk-record.ts';
import { pageLink } from './store-index.ts';
import { hasResults, type RunResults, readResults, writeResults } from './stored-results.ts';
import { summaryText } from './summary.ts';
import { withWayBack } from './way-back.ts';

/** `answer`: the run on one screen. */
export type WrittenReport = Readonly<{ results: RunResults; cause: Cause; answer: () => Answer }>;

/**
 * Writes `results.json` and `summary.txt`, and draws the run in `report.html` and `report.svg`. Explains an invalid
 * history in `violation.html` and the related files. `aroundMs`: the time at which the page shows the messages, if the run has them.
 * With `hasPages` false it draws nothing. If `signal` aborts before the capture is read, the report lacks the messages.
 */
export async function writeReport(
  run: Pick<JudgedRun, 'files' | 'profile'> & Readonly<{ hasPages?: boolean; signal?: AbortSignal }>,
  judgement: Judgement,
  commit: string | null,
  aroundMs?: number,
): Promise<WrittenReport> {
  const { files, profile, hasPages = true } = run;
  const { directory } = files;
  const reproduce = reproduceLine({ plan: judgement.plan, profile }, commit, directory);
  const explanations = judgement.facts.verdicts.flatMap(({ verdict }) => verdict.explanations ?? []);
  const named = judgement.facts.verdicts.find(({ verdict }) => verdict.explanations !== undefined);
  const explanation = hasPages ? explanationForms(explanations, named?.verdict.anomaly) : null;
  const violation = writeViolation(files, explanation);
  const records = await runRecords(files, judgement);
  const { ops, blamed, logs } = records;
  const explained = readExplained(files);
  const twins = (readJson(files.twins) ?? null) as Twins | null;
  const cause = causeOf(judgement, {
    ops,
    logs,
    needed: neededWindows(files),
  });
  const messages = await writeMessages(files, {
    ops,
    blamed,
    logs,
    aroundMs: aroundMs ?? twins?.partedMs,
    causeMs: cause.atMs,
    signal: run.signal,
  });
  const heading = { version: 1, sentence: cause.sentence, directory, commit, reproduce } as const;
  const ofFailure = {
    ...(cause.violations.length > 0 && { symptoms: cause.violations }),
    ...(explained !== null && { explanation: explained }),
  };
  // The judgement may be the results of an earlier report.
  const results = {
    ...heading,
    ...judgement,
    plan: storedPlan(judgement.plan),
    sentence: cause.sentence,
    exitWords: cause.exitWords,
    reasonId: cause.reasonId,
    ...ofFailure,
  };
  if (hasPages) {
    const failure = pageFailure(cause, ops, blamed);
    const shown = recordsAt(failure, records, { files, judgement, sentence: cause.sentence });
    const page = reportPage({
      judgement,
      data: shown.data,
      logs: shown.logs,
      failure,
      messages,
      costs: readCosts(files),
      cause,
      reproduce: shownCommand({ ...judgement, directory, reproduce }),
      explanation,
      explained: explained && explainedList(explained, (other, text) => linkBetween(directory, other, text)),
      twins,
      builds: (readJson(files.builds) ?? null) as BuildsCompared | null,
      drawing: drawingOf(run, judgement, ops),
    });
    storeWhole(files.report.html, withWayBack(page, directory, 'report'));
    storeText(files.report.svg, overviewSvg(shown.data).text);
    const scene = explained?.scene?.shown ?? cause.scene;
    if (scene !== undefined) storeText(files.scene.svg, sceneSvg(scene).text);
  }
  const parts = { directory, reproduce, cause, explained, page: files.report.html, violation };
  writeResults(files, results);
  storeWhole(files.summary, summaryText(judgement, parts));
  return {
    results,
    cause,
    answer: () => runAnswer(judgement, { ...parts, takesRetest: profile.controller !== undefined }),
  };
}

/** Writes the report of a stored run again, with the judgement and the commit that it has. */
export async function rewriteReport(run: Parameters<typeof writeReport>[0], aroundMs?: number): Promise<void> {
  const stored = readResults(run.files);
  await writeReport(run, stored, stored.commit, aroundMs);
}

/** Null: it is the same run, or is gone. */
function linkBetween(from: string, to: string, text: string): Content {
  const files = runFiles(to);
  return from === to || !hasResults(files) ? null : pageLink(relative(from, files.report.html), text);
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
function writeViolation({ violation, directory }: RunFiles, forms: ExplanationForms | null): string | null {
  if (forms === null) {
    for (const file of Object.values(violation)) rmSync(file, { force: true });
    return null;
  }
  storeWhole(violation.html, withWayBack(forms.html, directory, 'violation'));
  if (forms.svg === null) rmSync(violation.svg, { force: true });
  else storeText(violation.svg, forms.svg);
  storeText(violation.minimal, forms.minimal.join(''));
  return violation.html;
}
