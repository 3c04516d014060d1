import type { Told } from '#harness/judge';

/** Such as `n1 ended by itself (SIGSEGV in put (kv.c:8) < serve)`. It follows no change of today's words. */
const exitWithFrames = /^(\S+) (ended by itself|cannot start after [^()]+) \(([^()]+?) in ((?:[^()]|\([^()]*\))+)\)/;

/** Before `exitWords`, only the sentence of a crash had its frames. */
export function withExitWords<Stored extends Partial<Told>>(stored: Stored): Stored & Pick<Told, 'exitWords'> {
  if (stored.exitWords !== undefined) return stored;
  const [whole, node, deed, status = '', frames = ''] = exitWithFrames.exec(stored.sentence ?? '') ?? [];
  // A sanitizer may name two accesses, each with its own frames.
  if (whole === undefined || frames.includes(', and ')) return stored;
  const isSignal = deed === 'ended by itself' && status.startsWith('SIG');
  const brief = isSignal ? `${node} crashed with ${status}` : `${node} ${deed} (${status})`;
  return { ...stored, exitWords: { whole, brief, frames } };
}
