import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { OperatingError, StoreFull } from '#foundation';
import { superviseRun } from '#harness/cluster';
import { type Change, type ChangeHit, reachedIn } from '#harness/coverage';
import { buildDifference, directMs, type FirstDifference, isShift } from '#harness/judge';
import { type CoverageOption, simulatedWith } from '#harness/plan';
import {
  type BuildsCompared,
  type BuildView,
  effectWords,
  logReachMs,
  type Row,
  readResults,
  readTimeline,
  type ShownDifference,
  shownDifferenceLines,
  twinsOf,
  watchedMs,
  writeReport,
} from '#harness/report';
import { createRun, storeJson, triesFolder } from '#harness/stored';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { lastChange } from './last-change.ts';
import { rawCapture, rawName } from './replay-messages.ts';

/** A judged run of one build. */
export type BuildRun = Pick<RepeatableRun, 'files' | 'plan' | 'open'>;

/** `change`: it has compared the programs of the two builds; null: no function is named. `abandon` ends the replays. */
export type ShowingContext = Readonly<{ store: string; change: Change | null; abandon: AbortSignal }>;

type Replayed = BuildView & Readonly<{ hits: readonly ChangeHit[] | null }>;

/** The replays go on for this long after the difference. */
const afterMs = 1000;

/**
 * Finds the first difference between the runs of one plan and seed on two builds, and replays both until just after it. The page of the tested
 * run then shows them side by side. Null: there is no difference, a build does not repeat, or the replays were abandoned.
 * @throws StoreFull
 */
export async function showDifference(
  { tested, baseline }: Readonly<Record<'tested' | 'baseline', BuildRun>>,
  context: ShowingContext,
): Promise<ReportedDifference | null> {
  const first = buildDifference(tested.files, baseline.files);
  if (first.kind === 'none' || first.kind === 'unknown') return null;
  const { kind, atMs, node, parted } = first;
  const shifted = isShift(first) ? parted : null;
  const watched = shifted ?? first;
  const untilMs = Math.max(0, atMs) + afterMs;
  const coverage = context.change?.watching(watched.node, (watched.atMs - watchedMs) * 1e6);
  const now = await replayed(tested, { ...context, untilMs, coverage });
  const old = now && (await replayed(baseline, { ...context, untilMs, coverage: undefined }));
  if (now === null || old === null) return null;
  const { profile } = await tested.open(tested.plan);
  const { calledNs, ...words } = effectWords(first, { tested: now, baseline: old });
  const beforeNs = shifted === null ? limitNs(first, calledNs) : Math.round(shifted.atMs * 1e6);
  const difference = { kind, atMs, node, ...words, shifted, code: codeOf(now, watched.node, beforeNs) };
  const sides = twinsOf(
    { failing: unfolded(now.rows, first, calledNs), passing: unfolded(old.rows, first, calledNs) },
    { difference: '', signMs: untilMs, nodes: tested.plan.nodes, partedMs: calledNs / 1e6 - logReachMs },
  );
  storeJson(tested.files.builds, { version: 1, difference, sides } satisfies BuildsCompared);
  const judged = readResults(tested.files);
  await writeReport({ files: tested.files, profile }, judged, judged.commit);
  return { ...difference, lines: shownDifferenceLines(difference), page: `${tested.files.report.html}#builds` };
}

/** The difference itself may be a heartbeat, or an answer to the controller. */
function unfolded(rows: readonly Row[], { node, atMs }: FirstDifference, calledNs: number): readonly Row[] {
  const isAtDifference = (row: Row): boolean =>
    row.lane === node && row.to !== undefined && row.atMs >= calledNs / 1e6 && row.atMs <= atMs + directMs;
  return rows.map((row) => (isAtDifference(row) ? { ...row, kind: 'message' } : row));
}

/** A call takes time, so the code before it has an earlier time. A crash takes none. */
function limitNs({ tested, atMs }: FirstDifference, calledNs: number): number {
  return tested?.kind === 'exit' && tested.atMs === atMs ? calledNs + 1 : calledNs;
}

function codeOf({ hits, capture }: Replayed, node: string, beforeNs: number): ShownDifference['code'] {
  const host = capture.hosts.findIndex(({ name }) => name === node);
  if (hits === null || host === capture.hosts.length - 1) return 'unknown';
  const inputNs = capture.packets.reduce(
    (last, { to, arrivedNs, isTaken, data }) =>
      to === host && isTaken && data.length > 0 && arrivedNs !== null && arrivedNs < beforeNs
        ? Math.max(last, arrivedNs)
        : last,
    Number.NEGATIVE_INFINITY,
  );
  const hit = lastChange(hits, { fromNs: beforeNs - watchedMs * 1e6, beforeNs });
  if (hit === null) return 'none';
  const { name, file, line, is, atNs } = hit;
  return { function: name, file, line, is, atMs: atNs / 1e6, isSinceInput: atNs >= inputNs };
}

/** The operations and the log lines come from the whole run, because one that is cut has no times of its logs. Null: it was another run. */
async function replayed(
  { files, plan, open }: BuildRun,
  parts: ShowingContext & Readonly<{ untilMs: number; coverage: CoverageOption | undefined }>,
): Promise<Replayed | null> {
  const { store, change, abandon, untilMs, coverage } = parts;
  const run = createRun({ storeDirectory: join(store, triesFolder), plan }, plan.scenario, `difference-${plan.seed}`);
  try {
    const test = simulatedWith(await open(plan), { capture: rawName, coverage });
    const signals = { stop: new AbortController().signal, abandon };
    await superviseRun(run, { ...test, ...signals, observe: () => undefined }, { untilMs });
    if (buildDifference(files, run.files, untilMs).kind !== 'none') return null;
    const { capture, messages, rows: all } = await readTimeline(files, rawCapture(run.files), { signal: abandon });
    const rows = all.filter(({ atMs }) => atMs <= untilMs);
    return { capture, messages, rows, hits: change?.hitsIn(reachedIn(run.files)) ?? null };
  } catch (error) {
    // The finding stands without it.
    if (abandon.aborted || (error instanceof OperatingError && !(error instanceof StoreFull))) return null;
    throw error;
  } finally {
    rmSync(run.files.directory, { recursive: true, force: true });
  }
}

/** As a hunt reports it: also in words, and with the page that has both builds side by side. */
export type ReportedDifference = ShownDifference & Readonly<{ lines: readonly string[]; page: string }>;
