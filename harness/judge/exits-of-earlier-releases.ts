import type { UnexpectedExit } from '#interfaces';

/** Earlier releases stored an exit only as the sentence `status`. Adds `exit` from it. */
export function withExitOfEarlierRelease(stored: Omit<UnexpectedExit, 'atNs'>): Omit<UnexpectedExit, 'atNs'> {
  const [, code, signal] = /^(?:exited with status (-?\d+)|was ended by (SIG\w+))/.exec(stored.status) ?? [];
  if (code !== undefined) return { exit: { code: Number(code) }, ...stored };
  return signal === undefined ? stored : { exit: { signal }, ...stored };
}
