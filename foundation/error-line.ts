/** Formats an error and its causes as one line. */
export function errorLine(error: unknown): string {
  return causesOf(error)
    .map((one) => messageOf(one).replaceAll(/\s*\n\s*/g, ' '))
    .join(' Cause: ');
}

/** An error, followed by its causes. If a clean-up has failed after another error, only that one counts. */
export function causesOf(error: unknown, count: number = causesMax): readonly unknown[] {
  if (error === undefined || count === 0) return [];
  if (!(error instanceof Error)) return [error];
  if ('suppressed' in error && error.name === 'SuppressedError') return causesOf(error.suppressed, count - 1);
  return [error, ...causesOf(error.cause, count - 1)];
}

function messageOf(thrown: unknown): string {
  if (thrown instanceof Error) return thrown.message;
  return typeof thrown === 'string' ? thrown : JSON.stringify(thrown);
}

const causesMax = 6;

/** The message of something that was thrown, without its causes. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
