import { counted, UsageError } from '#foundation';
import type { FailedStart } from '#interfaces';

/** `refusal`: why the node did not count as ready when it was last asked; null: unknown. */
export type FailedDefinedStart = FailedStart & Readonly<{ system: string; refusal: string | null }>;

const tailLengthMax = 600;

/** The error for a node that does not start as its definition describes. It has the problem, the remedy and the end of the log. */
export function failedStart(failure: FailedDefinedStart): UsageError {
  const { system, node, driver, exit, readyTimeoutMs, refusal, log, restarts = 0 } = failure;
  const often = restarts === 0 ? '' : ` It was restarted ${counted(restarts, 'time')}.`;
  const why = refusal === null ? '' : ` (${refusal})`;
  if (driver === 'program') {
    const end = log.tail === '' ? 'It wrote no log.' : `The end of its log: ${log.tail.replaceAll('\n', ' | ')}`;
    return new UsageError(
      `${system}: ${node} ${exit ?? `was not ready within ${readyTimeoutMs} ms${why}`}.${often} ${end}`,
    );
  }
  const what = exit === null ? `was not ready within ${readyTimeoutMs / 1000} s${why}` : `${exit} before it was ready`;
  const advice = driver === 'external' ? externalAdvice(failure, often) : `${often}${containerAdvice(failure)}`;
  const lines = log.tail.split('\n').map((line) => line.trim());
  const text = lines.filter((line) => line !== '').join(' / ');
  const end = text === '' ? 'Its log is empty' : `Its log ends with: ${text.slice(-tailLengthMax)}`;
  return new UsageError(`${system}: ${node} ${what}.${advice} ${end} (${log.path})`);
}

function containerAdvice({ exit, ports }: FailedStart): string {
  if (exit !== null) return ' Check "command" in the definition; it has to run the node in the foreground.';
  return `${listening(ports)} Check "port", "ready" and "command" in the definition, or raise "startSeconds".`;
}

function externalAdvice({ exit }: FailedStart, often: string): string {
  const check = exit === null ? ' Check "port" and "ready" in the definition, or raise "startSeconds".' : '';
  return `${check}${often} If it is not a node, list the nodes in "services".`;
}

function listening(ports: FailedStart['ports']): string {
  if (ports === null) return '';
  if (ports.length === 0) return ' It does not listen on any reachable port; a server must listen on 0.0.0.0.';
  return ` It listens on ${ports.length === 1 ? 'port' : 'the ports'} ${ports.toSorted((a, b) => a - b).join(', ')}.`;
}
