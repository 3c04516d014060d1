import { isUtf8 } from 'node:buffer';
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { hiddenNotesOf, jsonOrNull, OperatingError, readJson } from '#foundation';
import { readExplained, withDirectories } from '#harness/report';
import { nodeFiles, type RunFiles, readCosts, readLogTimes, readObservations } from '#harness/stored';
import { testFileName } from '../test-files/stored-test-file.ts';
import { cleanedLines, movedOffsets } from './cleaned-lines.ts';
import { archived, type Cleaners, isInAny } from './cleaners.ts';
import { replacedInJson } from './replacer.ts';
import type { Stage } from './stage.ts';

const data = /^(?:observations|loss|runner|shrink|images|network|history-verdict|nodes\/[^/]+\/node\.log)\.json$/;
const log = /^nodes\/[^/]+\/[^/]+\.log$|^network\.log$|^commands\/(?:[^/]+\.log|history\.json)$/;
/** Others write these into the archive, from the cleaned files. */
const madeAnew =
  /^(?:(?:plan|results|simulation)\.json|summary\.txt|(?:report|violation)\.\w+|messages\.txt|packets\.pcapng|capture\.gz|nodes\/[^/]+\/log-times\.json)$/;
const ofHunts = /^(?:places|coverage|twins|builds|holds|experiments|search|parents)\.json$/;
const bytesMax = 2 ** 28;

/**
 * Copies the history, the logs and the other records of a run, without their private text. It follows no link, and copies no file that it
 * does not know. Returns the changed lines, by file. @throws OperatingError RUN_UNREADABLE
 */
export function copyRun(
  stage: Stage,
  { files, nodes }: Readonly<{ files: RunFiles; nodes: readonly string[] }>,
  clean: Cleaners,
): Readonly<Record<string, readonly number[]>> {
  const checked = checkedFiles(files, nodes);
  const changed: Record<string, readonly number[]> = {};
  const cleanOp = (line: string): string => {
    const op = clean.output(line) === line ? null : jsonOrNull(line);
    return op === null ? clean.output(line) : JSON.stringify(replacedInJson(op, clean.output, clean.paths));
  };
  // The other runs that it names are not in the archive.
  const putExplained = (member: string): void => {
    const explained = readExplained(files);
    if (explained !== null)
      stage.putJson(
        member,
        replacedInJson(
          withDirectories(explained, () => null),
          clean.output,
          clean.paths,
        ),
      );
  };
  // With indents, each value would take a line.
  const putCosts = (member: string): void => {
    const costs = readCosts(files);
    if (costs === null) stage.leaveOut(member, 'it is damaged');
    else stage.put(member, JSON.stringify(replacedInJson(costs, clean.output)));
  };
  const copy = (name: string): void => {
    const [path, member] = [join(files.directory, name), join(archived.run, name)];
    const status = lstatSync(path);
    const isData = /^nodes\/[^/]+\/[^/]+$/.test(name) && status.isDirectory();
    if (isData) stage.leaveOut('the data of the nodes', 'a replay makes it again');
    if (isData && !checked.some((one) => isInAny(one, [name]))) return;
    if (status.isDirectory()) for (const child of readdirSync(path).toSorted()) copy(join(name, child));
    else if (
      madeAnew.test(name) ||
      ofHunts.test(name) ||
      testFileName.test(name) ||
      name.endsWith(hiddenNotesOf('.log'))
    )
      return;
    else if (/^nodes\/[^/]+\/[^/]+\//.test(name) && !checked.includes(name)) return;
    else if (!status.isFile()) stage.leaveOut(member, 'it is a link, or no regular file');
    else if (status.size > bytesMax) stage.leaveOut(member, `it has more than ${bytesMax / 2 ** 20} MiB`);
    // Like the plan, it has private text only in its system, which it lacks.
    else if (['trace.gz', 'short-plan.json', 'found-plan.json'].includes(name)) stage.put(member, readFileSync(path));
    else if (name === 'explanation.json') putExplained(member);
    else if (path === files.costs) putCosts(member);
    else if (data.test(name)) stage.putJson(member, replacedInJson(readJson(path), clean.output, clean.paths));
    else if (/^definition(?:\.\w+)?$|^project\//.test(name))
      stage.put(clean.input(member), cleanedLines(readFileSync(path), clean.input).bytes, (status.mode & 0o100) !== 0);
    else if (name === 'history.jsonl' || log.test(name) || checked.includes(name)) {
      const bytes = readFileSync(path);
      if (!log.test(name) && !isUtf8(bytes)) return stage.put(member, bytes);
      const cleaned = cleanedLines(bytes, name === 'history.jsonl' ? cleanOp : clean.log);
      stage.put(member, cleaned.bytes);
      if (cleaned.changes.length > 0) changed[name] = cleaned.changes.map(({ line }) => line);
      const times = name.endsWith('/node.log') ? readLogTimes(path) : null;
      if (times === null) return;
      const { version, lateMs, marks } = times;
      const sizes = movedOffsets(
        marks.map(([size]) => size),
        cleaned,
      );
      const moved = { version, lateMs, marks: marks.map(([, atMs], at) => [sizes[at], atMs]) };
      stage.put(join(dirname(member), 'log-times.json'), `${JSON.stringify(moved)}\n`);
    } else stage.leaveOut(member, 'it is not a file that Ballotproof knows');
  };
  copy('');
  return changed;
}

/** The files of the nodes that `check` reads. @throws OperatingError RUN_UNREADABLE */
function checkedFiles(files: RunFiles, nodes: readonly string[]): readonly string[] {
  const paths = nodeFiles(files, nodes, readObservations(files)).flatMap(
    ({ node: _node, isSideService: _isSide, ...its }) => Object.values(its).flatMap((path) => path ?? []),
  );
  const outside = paths.find((path) => !isInAny(path, [files.directory]));
  if (outside !== undefined)
    throw new OperatingError('RUN_UNREADABLE', `the run names the file ${outside}, which is outside of it.`);
  return paths.map((path) => relative(files.directory, path));
}
