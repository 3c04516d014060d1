/** The moments at which a replay can stop. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Operation, pairOps, readHistory } from '#checker';
import { durationMs, UsageError } from '#foundation';
import type { EarlyEnd } from '#harness/cluster';
import { loggedNodes } from '#harness/plan';
import { blamedOperations, type Message, messagesOf, partialResults, readCapture } from '#harness/report';
import { LogLines, type RunFiles } from '#harness/stored';
import type { SearchContext } from '../lab/plan-search.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { runDifference } from '../lab/run-difference.ts';
import { withCapture } from './replay-messages.ts';

/** `name`: for the directory. `words`: what happens then, if it is more than a time. */
export type Moment = EarlyEnd & Readonly<{ name: string; words: string | null }>;

/** The moment that `--until` names. @throws UsageError */
export async function namedMoment(until: string, { files, plan }: RepeatableRun): Promise<Moment> {
  const position = positionIn(until);
  if (position !== null) {
    const op = (await readHistory(files.history)).ops[position];
    if (op === undefined)
      throw new UsageError(
        `--until ${until}: the history has no such line. Use the number that messages.txt shows after "op".`,
      );
    return { name: `op-${position}`, words: `just after op ${position}`, untilMs: (op.timeNs + 1) / 1e6 };
  }
  if (until.startsWith('log=')) {
    const found = loggedNodes(plan).flatMap((node) => firstLineWith(until.slice('log='.length), node, files) ?? []);
    const [first] = found.toSorted((one, other) => one.atMs - other.atMs);
    if (first === undefined) throw new UsageError(`--until ${until}: no log has this text. Copy it from the page.`);
    return lineMoment(first.node, first.line);
  }
  const [, node = '', line] = /^(.+):(\d+)$/.exec(until) ?? [];
  if (line !== undefined) {
    using log = loggedNodes(plan).includes(node) ? logOf(node, files) : null;
    if (Number(line) >= 1 && Number(line) <= (log?.count ?? 0)) return lineMoment(node, Number(line));
    throw new UsageError(`--until ${until}: there is no such log line. Use a node and a line that the page shows.`);
  }
  if (!/^[\d.-]/.test(until))
    throw new UsageError(`--until takes a time such as 12.4s, op=NUMBER, log=TEXT or NODE:LINE, not "${until}".`);
  const untilMs = durationMs('--until', until, { bare: 'seconds' });
  return { name: `${Number((untilMs / 1000).toFixed(9))}s`, words: null, untilMs };
}

/**
 * The system call that sends the last answer of the violation, or that of the operation which `until` names. Null: interrupted.
 * @throws UsageError
 */
export async function answerMoment(
  run: RepeatableRun,
  context: Omit<SearchContext, 'tries'>,
  until?: string,
): Promise<Moment | null> {
  const { files } = run;
  const operations = pairOps((await readHistory(files.history)).ops);
  const wanted = wantedAnswers(operations, files, until);
  const find = async (path: string, again?: RunFiles): Promise<Moment> => {
    if (again !== undefined && runDifference(files, again, run.plan.nodes) !== null)
      throw new UsageError('--core answer: the run does not repeat here. "replay" without options shows why.');
    const capture = await readCapture(path, {
      aroundMs: Math.max(...wanted.map(({ completeNs }) => completeNs ?? 0)) / 1e6,
    });
    const messages = messagesOf(capture, operations);
    for (const operation of wanted.toSorted((one, other) => (other.completeNs ?? 0) - (one.completeNs ?? 0))) {
      const { write, from = -1 } = answerOf(operation, messages) ?? {};
      const node = capture.hosts[from]?.name;
      if (write === undefined || node === undefined) continue;
      const words = `in the call with which ${node} answers op ${operation.completeIndex} (${[operation.f, operation.key ?? []].flat().join(' ')})`;
      return {
        name: `answer-${operation.completeIndex}`,
        words,
        stop: { kind: 'write', number: write },
        cores: [node],
      };
    }
    throw new UsageError('--core answer: no message of a node completed that operation. Use --until TIME --core NODE.');
  };
  return existsSync(files.messages.capture) ? find(files.messages.capture) : withCapture(run, context, find);
}

function wantedAnswers(
  operations: readonly Operation[],
  files: RunFiles,
  until: string | undefined,
): readonly Operation[] {
  const position = until === undefined ? null : positionIn(until);
  if (until !== undefined && position === null)
    throw new UsageError('--core answer takes only --until op=NUMBER. For another moment, use --core NODE.');
  const { facts } = partialResults(files);
  const positions =
    position === null ? (facts === undefined ? new Set() : blamedOperations({ facts })) : new Set([position]);
  const wanted = operations.filter(
    ({ invokeIndex, completeIndex }) => positions.has(invokeIndex) || positions.has(completeIndex ?? -1),
  );
  if (wanted.length > 0) return wanted;
  const problem =
    position === null
      ? 'no operation of this run has a wrong response'
      : `line ${position} of the history is no operation of a client`;
  throw new UsageError(`--core answer: ${problem}. Name one with --until op=NUMBER, or use --core NODE for a crash.`);
}

function positionIn(until: string): number | null {
  return /^op=\d+$/.test(until) ? Number(until.slice('op='.length)) : null;
}

function lineMoment(node: string, line: number): Moment {
  return {
    name: `${node}-line-${line}`,
    words: `in the call that writes line ${line} of the log of ${node}`,
    stop: { kind: 'line', node, line },
  };
}

function firstLineWith(
  text: string,
  node: string,
  files: RunFiles,
): Readonly<{ node: string; line: number; atMs: number }> | null {
  using log = logOf(node, files);
  for (let line = 0; log !== null && line < log.count; line += 1)
    if (log.text(line).includes(text)) return { node, line: line + 1, atMs: log.atMs(line) ?? 0 };
  return null;
}

function logOf(node: string, files: RunFiles): LogLines | null {
  const path = join(files.nodes, node, 'node.log');
  return existsSync(path) ? new LogLines(path) : null;
}

/** The message with which a node completed the operation; null: none did, as after a timeout. */
export function answerOf(operation: Operation, messages: readonly Message[]): Message | null {
  return messages.findLast((one) => one.operation === operation && one.write !== undefined && one.isTaken) ?? null;
}
