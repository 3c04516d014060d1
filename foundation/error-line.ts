/** Formats an error and its causes as one line. */
export function errorLine(error: unknown): string {
  const parts: string[] = [];
  for (let current = error; current !== undefined && parts.length < causesMax; ) {
    parts.push(messageOf(current).replaceAll(/\s*\n\s*/g, ' '));
    current = current instanceof Error ? current.cause : undefined;
  }
  return parts.join(' Cause: ');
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
