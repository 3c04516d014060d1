/** The message for a file in UTF-16 without a byte order mark, which begins with every second byte 0. Null: it is no such file. */
export function encodingObjection(beginning: Uint8Array, path: string): string | null {
  const zeros = Array.from(beginning.subarray(0, 4), (byte) => (byte === 0 ? '0' : 'x')).join('');
  if (zeros !== 'x0x0' && zeros !== '0x0x') return null;
  return `${path} looks like UTF-16 without a byte order mark; save it as UTF-8, or as UTF-16 with the mark.`;
}
