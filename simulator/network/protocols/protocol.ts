import { printableText } from '#foundation';

/**
 * A request, an answer, or a part of one that the protocol frames. It ends before the byte `end`. `text` null: only its bytes can be shown.
 * `isMinor`: it is worth showing only if nothing else was sent with it.
 */
export type Frame = Readonly<{ text: string | null; end: number; isMinor?: boolean }>;

/** Reads the frames of one direction of a connection, in their order. Null: the bytes at `at` are cut off, or are something else. */
export type FrameReader = (stream: Buffer, at: number) => Frame | null;

/** A protocol whose messages can only be recognized if their connection is read from its start. */
export type Protocol = Readonly<{
  name: string;
  /** Whether a client surely speaks it, if it sends these bytes first and gets this answer. */
  isOpenedBy(first: Buffer, answer: Buffer): boolean;
  clientReader(): FrameReader;
  serverReader(): FrameReader;
}>;

/** Stands for a password. Its length tells nothing. */
export const hiddenPassword = '***';

const shownMax = { characters: 2000, bytes: 32 } as const;

/** A text in quotes, or else the first bytes in hexadecimal. */
export function quotedValue(value: Buffer): string {
  const text = printableText(value);
  const isCut = text === null ? value.length > shownMax.bytes : text.length > shownMax.characters;
  const shown =
    text === null
      ? `0x${value.toString('hex', 0, shownMax.bytes)}`
      : JSON.stringify(text.slice(0, shownMax.characters));
  return isCut ? `${shown}… (${value.length} bytes)` : shown;
}

/** A value that has quotes only if it needs them. */
export function plainValue(value: Buffer): string {
  const text = value.length > shownMax.characters ? '' : value.toString('latin1');
  return /^(?!")[!-~]+(?<!;)$/.test(text) ? text : quotedValue(value);
}
