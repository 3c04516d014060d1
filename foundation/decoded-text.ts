import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { encodingObjection } from './encoding-objection.ts';
import { UsageError } from './operating-error.ts';

/**
 * The text of a file that a person saved: UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it.
 * @throws UsageError if it is UTF-16 without that mark
 */
export function decodedText(bytes: Uint8Array, path: string): string {
  const objection = encodingObjection(bytes, path);
  if (objection !== null) throw new UsageError(objection);
  return legacyHookDecode(bytes);
}
