const stampBytesMax = 40;

/** Separates a part of a container's output from the time stamp that the engine has put before it. */
export function withoutStamp(part: Buffer): Readonly<{ bytes: Buffer; stamp: string; unixMs: number | null }> {
  const [stamp = ''] =
    /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) /.exec(part.toString('latin1', 0, stampBytesMax)) ?? [];
  const unixMs = Date.parse(stamp.trimEnd());
  return { bytes: part.subarray(stamp.length), stamp, unixMs: Number.isNaN(unixMs) ? null : unixMs };
}
