import { UsageError } from '#foundation';

export type FailedStart = Readonly<{
  system: string;
  node: string;
  /** How the node ended; null if it is running but not ready. */
  exit: string | null;
  readyTimeoutMs: number;
  /** Why the node did not count as ready when it was last asked; null: unknown. */
  refusal: string | null;
  /** The ports on which the node listens for other hosts; null: unknown. */
  ports: readonly number[] | null;
  log: Readonly<{ path: string; tail: string }>;
}>;

const tailLengthMax = 600;

/** The error for a node that does not start as its definition describes. It has the problem, the remedy and the end of the log. */
export function failedStart({ system, node, exit, readyTimeoutMs, refusal, ports, log }: FailedStart): UsageError {
  const seconds = readyTimeoutMs / 1000;
  const what =
    exit === null
      ? `was not ready within ${seconds} s${refusal === null ? '' : ` (${refusal})`}.${listening(ports)} Check "port", "ready" and "command" in the definition, or raise "startSeconds".`
      : `${exit} before it was ready. Check "command" in the definition; it has to run the node in the foreground.`;
  const lines = log.tail.split('\n').map((line) => line.trim());
  const text = lines.filter((line) => line !== '').join(' / ');
  const end = text === '' ? 'Its log is empty' : `Its log ends with: ${text.slice(-tailLengthMax)}`;
  return new UsageError(`${system}: ${node} ${what} ${end} (${log.path})`);
}

function listening(ports: FailedStart['ports']): string {
  if (ports === null) return '';
  if (ports.length === 0) return ' It does not listen on any reachable port; a server must listen on 0.0.0.0.';
  return ` It listens on ${ports.length === 1 ? 'port' : 'the ports'} ${ports.toSorted((a, b) => a - b).join(', ')}.`;
}
