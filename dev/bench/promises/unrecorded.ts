import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { readJson } from '#foundation';
import { hasResults, storedResults } from '#harness/report';
import { runFiles } from '#harness/stored';

/** A line of a node's log about a disturbance. */
export type Note = Readonly<{ node: string; atMs: number; text: string }>;

/** A fault window of `results.json`, or a fault that the run has added. */
export type RecordedFault = Readonly<{
  kind: string;
  names: readonly string[];
  text: string;
  targets: string;
  injectedMs: number;
  startMs: number;
  endMs: number;
}>;

const timesSchema = z.object({ marks: z.array(z.tuple([z.number(), z.number().nullable()])) });
const eventSchema = z.object({ timeNs: z.number() });

const endings = 'stop|upgrade|recreate|member|quorum';

/**
 * The faults that can cause each note, and how long after their end it may come. A node notices a kill only at its next start.
 * `quorum` consists of kills, pauses and partitions.
 */
const causes: readonly Readonly<{ note: RegExp; faults: RegExp; lateMs: number }>[] = [
  // A stop comes with SIGCONT, so that a paused node gets its signal.
  { note: /SIGCONT/, faults: new RegExp(`pause|starve|${endings}`), lateMs: 1000 },
  { note: /standstill/, faults: /pause|starve|stall|quorum/, lateMs: 1000 },
  { note: /SIGTERM/, faults: new RegExp(endings), lateMs: 1000 },
  { note: /after a kill/, faults: new RegExp(`kill|restart|power|crash|disk|error|starve|${endings}`), lateMs: 10_000 },
  { note: /cut link/, faults: /partition|link|connection|starve|quorum/, lateMs: 2000 },
  { note: /clock/, faults: /clock/, lateMs: 2000 },
];

/** Checks each stored run below `folder`. Returns the number of notes, and a sentence for each that its record or its page lacks. */
export function checkRecords(folder: string): Readonly<{ noteCount: number; lacks: readonly string[] }> {
  const runs = globSync('**/history.jsonl', { cwd: folder })
    .map((file) => join(folder, dirname(file)))
    .filter((run) => hasResults(runFiles(run)));
  const checked = runs.map((run) => {
    const notes = notesIn(run);
    const { windows, addedFaults } = storedResults(runFiles(run)).facts;
    const added = addedFaults.map((fault) => ({ ...fault, names: [fault.name], startMs: fault.injectedMs }));
    const page = existsSync(join(run, 'report.html')) ? readFileSync(join(run, 'report.html'), 'utf8') : '';
    return {
      notes,
      lacks: unrecorded(notes, [...windows, ...added], page).map((lack) => `${basename(run)}: ${lack}`),
    };
  });
  return { noteCount: checked.flatMap(({ notes }) => notes).length, lacks: checked.flatMap(({ lacks }) => lacks) };
}

/** A sentence for each note without a fault of its kind, at its node and its time, that is in the record and on the page. */
export function unrecorded(notes: readonly Note[], faults: readonly RecordedFault[], page: string): readonly string[] {
  return notes.flatMap((note) => {
    const matches = faults.filter((fault) => explains(fault, note));
    if (matches.some((fault) => isOnPage(fault, page))) return [];
    const place = matches.length === 0 ? 'in the record' : 'on the page';
    return [`${note.node} ${note.text} at ${(note.atMs / 1000).toFixed(1)} s, which is not ${place}`];
  });
}

function explains(fault: RecordedFault, { node, atMs, text }: Note): boolean {
  const cause = causes.find(({ note }) => note.test(text));
  if (cause === undefined || !cause.faults.test([fault.kind, ...fault.names].join(' '))) return false;
  // A silence is noticed at its end, and a cut link at both of its nodes.
  const silenceMs = Number(/ for (\d+) ms/.exec(text)?.[1] ?? 0);
  const isHit = text.includes('cut link') || `${fault.text} ${fault.targets}`.split(/[^\w-]+/).includes(node);
  return isHit && fault.injectedMs <= atMs && atMs - silenceMs <= fault.endMs + cause.lateMs;
}

/** A row of a table has the fault and the time at which it was injected or took effect. */
function isOnPage({ text, injectedMs, startMs }: RecordedFault, page: string): boolean {
  const words = (html: string): string => html.replaceAll(/&#?\w+;|[^\w.]/g, ' ').replaceAll(/ +/g, ' ');
  const rows = page.match(/<tr[ >].*?<\/tr>/gs) ?? [];
  const hasTime = (row: string): boolean =>
    [...row.matchAll(/>(\d+\.\d+)</g)].some(([, seconds]) =>
      [injectedMs, startMs].some((ms) => Math.abs(Number(seconds) * 1000 - ms) <= 100),
    );
  return rows.some((row) => hasTime(row) && words(row).includes(words(text)));
}

/** The notes up to the last event of the history. After it, the run ends its nodes. */
function notesIn(run: string): readonly Note[] {
  const lastEvent = readFileSync(join(run, 'history.jsonl'), 'utf8').trimEnd().split('\n').at(-1) ?? '';
  const endMs = lastEvent === '' ? 0 : eventSchema.parse(JSON.parse(lastEvent)).timeNs / 1e6;
  return globSync('nodes/*/node.log', { cwd: run }).flatMap((file) => {
    const log = readFileSync(join(run, file), 'latin1');
    const found = [...log.matchAll(/^noticed .*/gm)];
    if (found.length === 0) return [];
    const { marks } = timesSchema.parse(readJson(join(run, dirname(file), 'log-times.json')));
    return found.flatMap(({ 0: text, index }) => {
      const atMs = marks.find(([sizeBytes, markMs]) => sizeBytes > index && markMs !== null)?.[1] ?? endMs;
      return atMs < endMs - 1 ? [{ node: basename(dirname(file)), atMs, text }] : [];
    });
  });
}
