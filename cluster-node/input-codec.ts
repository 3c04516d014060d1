import { crc32 } from 'node:zlib';
import { jsonOrNull } from '#foundation';
import { parseMessage } from './parse-message.ts';
import type { ReplicaEvent } from './protocol/effects.ts';
import { asValue } from './protocol/value.ts';

/**
 * The file with all inputs of one incarnation of a node, so that it can be replayed. It consists of frames: the length
 * of the payload (4 bytes) and its CRC-32 (4 bytes), both big endian, then the payload. The payload is lines of JSON
 * with a separator that cannot occur in JSON.
 * The first line names the incarnation: `{"version":3,"node":"n1","incarnation":2}`. Each other line is a batch:
 * `[nowMs,wallMs,checksum,[event,…]]`, followed by the message of the exception if the replica threw one. A change of
 * the checksum needs a new version of the format.
 * An event is stored in one of three forms: unchanged; as `0` (the node's next message to itself, which a replay produces); or as
 * `[from,[message,…]]` (the messages that a peer sent in one frame, one event each).
 * The last line is `"end"` after an orderly stop, and `"full"` when the file has reached its maximum size.
 */
export const headerBytes = 8;
const inputsVersion = 3;

/**
 * Separates two lines. JSON from another implementation may contain line breaks, but this character can only occur
 * escaped (RFC 7464).
 */
export const lineEnd = 0x1e;
export const lineSeparator: string = String.fromCharCode(lineEnd);

/** The directory of these files, in the directory of the journal. There is one file per incarnation. */
export const inputsDirectory = 'inputs';

/** Events that were handled at one reading of the clocks. */
export type InputBatch = Readonly<{
  nowMs: number;
  wallMs: number;
  /** The checksum of all effects of this incarnation up to the end of this batch. */
  checksum: number;
  events: readonly (ReplicaEvent | 'own message')[];
  /** The exception that the replica threw in the last of these events; null: none. */
  failure: string | null;
}>;

export type DecodedInputs = Readonly<{
  node: string;
  incarnation: number;
  batches: readonly InputBatch[];
  /** `cut`: the node was killed, and unwritten batches are missing. */
  end: 'whole' | 'full' | 'cut';
  /** The number of bytes after the last complete frame. */
  tornBytes: number;
}>;

/** The file is damaged, or has another version. */
export class InputsDamage extends Error {
  override readonly name = 'InputsDamage';
  readonly code = 'INPUTS_DAMAGED';
}

export type LifeName = Readonly<{ node: string; incarnation: number }>;

export const endLine = '"end"';
export const fullLine = '"full"';

/** The first line of a file. */
export function headLine({ node, incarnation }: LifeName): string {
  return JSON.stringify({ version: inputsVersion, node, incarnation });
}

/** Encodes `lines` as one frame. A recording node uses `InputLines` instead, which avoids a string per line. */
export function encodeInputFrame(lines: readonly string[]): Buffer {
  const payload = Buffer.from(lines.join(lineSeparator));
  const header = Buffer.allocUnsafe(headerBytes);
  header.writeUInt32BE(payload.length, 0);
  header.writeUInt32BE(crc32(payload), 4);
  return Buffer.concat([header, payload]);
}

/**
 * Decodes a file without its torn tail. Null: the file has no complete frame.
 * @throws InputsDamage when anything but the tail is damaged
 */
export function decodeInputs(bytes: Buffer): DecodedInputs | null {
  const { lines, goodBytes } = wholeLines(bytes);
  const [first, ...rest] = lines;
  if (first === undefined) return null;
  const { node, incarnation } = parsedHead(first);
  const batches: InputBatch[] = [];
  let end: DecodedInputs['end'] = 'cut';
  for (const [index, line] of rest.entries()) {
    if (line === endLine) end = 'whole';
    else if (line === fullLine) end = 'full';
    else batches.push(parsedBatch(line, index + 2));
  }
  return { node, incarnation, batches, end, tornBytes: bytes.length - goodBytes };
}

function wholeLines(bytes: Buffer): Readonly<{ lines: readonly string[]; goodBytes: number }> {
  const lines: string[] = [];
  let offset = 0;
  while (offset + headerBytes <= bytes.length) {
    const end = offset + headerBytes + bytes.readUInt32BE(offset);
    if (end > bytes.length) break; // torn
    const payload = bytes.subarray(offset + headerBytes, end);
    if (crc32(payload) !== bytes.readUInt32BE(offset + 4)) {
      if (end === bytes.length) break;
      throw new InputsDamage(`bytes ${offset} to ${end - 1} are corrupt, and more data follows`);
    }
    for (const line of payload.toString().split(lineSeparator)) lines.push(line);
    offset = end;
  }
  return { lines, goodBytes: offset };
}

function parsedHead(line: string): LifeName {
  const head = jsonOrNull(line);
  if (typeof head === 'object' && head !== null && 'version' in head && 'node' in head && 'incarnation' in head) {
    const { version, node, incarnation } = head;
    if (version === inputsVersion && typeof node === 'string' && typeof incarnation === 'number')
      return { node, incarnation };
  }
  // versions before 3 had a line break between lines
  const [opening] = line.split('\n', 1);
  throw new InputsDamage(`the header is ${opening}; expected format version ${inputsVersion}`);
}

function parsedBatch(line: string, number: number): InputBatch {
  const parsed = jsonOrNull(line);
  if (Array.isArray(parsed)) {
    const [nowMs, wallMs, checksum, items, failure = null]: unknown[] = parsed;
    if (isNumber(nowMs) && isNumber(wallMs) && isNumber(checksum) && Array.isArray(items)) {
      const events = items.flatMap(parsedEvents);
      const isText = failure === null || typeof failure === 'string';
      if (isText && events.every((event) => event !== null)) return { nowMs, wallMs, checksum, events, failure };
    }
  }
  throw new InputsDamage(`line ${number} is not a valid batch of node inputs`);
}

function parsedEvents(item: unknown): readonly (ReplicaEvent | 'own message' | null)[] {
  if (!Array.isArray(item)) return [item === 0 ? 'own message' : parsedEvent(item)];
  const [from, bundle]: unknown[] = item;
  if (!isNumber(from) || !Array.isArray(bundle)) return [null];
  return bundle.map((received) => {
    const message = parseMessage(received);
    return message === null ? null : { kind: 'message', from, message };
  });
}

function parsedEvent(item: unknown): ReplicaEvent | null {
  if (typeof item !== 'object' || item === null) return null;
  const { kind, value, timer, roundKind, instance, electionTimeoutMs } = item as Record<string, unknown>;
  switch (kind) {
    case 'start':
    case 'rounds-by-timeouts':
      return { kind };
    case 'command':
      return typeof value === 'string' ? { kind, value: asValue(value) } : null;
    case 'timer':
      return timer === 'election' || timer === 'tick' ? { kind, timer } : null;
    case 'begin-round':
      return roundKind === 'classic' || roundKind === 'fast' ? { kind, roundKind } : null;
    case 'recover':
      return isNumber(instance) ? { kind, instance } : null;
    case 'pace':
      return isNumber(electionTimeoutMs) ? { kind, electionTimeoutMs } : null;
    default:
      return null;
  }
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number';
}
