import { beforeEach, describe, expect, test } from 'vitest';
import type { PeerPart, SteeringSupport } from '#interfaces';
import { MessageGate } from './message-gate.ts';
import { type SteeredConnection, SteeredLink } from './steered-link.ts';

const hello = { kind: 'hello', role: 'peer', version: 1, from: 'n1', to: 'n2', incarnation: 1 };
const chosen = (next: number): Readonly<{ kind: string; entries: readonly unknown[]; next: number }> => ({
  kind: 'chosen',
  entries: [[next, 'a value that is not short: äöü']],
  next,
});

const encodeFrame = (frame: unknown): Buffer => Buffer.from(`${JSON.stringify(frame)}\n`);

/** A system whose nodes send a line of JSON for each frame, and messages in arrays. */
const lines: SteeringSupport = {
  newStream: () => {
    const reader = new LineReader();
    return {
      push: (chunk) => {
        const frames = reader.push(chunk);
        return frames.includes(null) ? null : frames.flatMap(partsOf);
      },
    };
  },
  encode: (message) => encodeFrame([message]),
  steer: () => {
    throw new Error('no nodes here');
  },
};

function partsOf(frame: unknown): readonly PeerPart[] {
  if (!Array.isArray(frame)) return [{ kind: 'frame', bytes: encodeFrame(frame) }];
  return frame.map((message: { kind: string }) => ({ kind: 'message', message }));
}

/** Divides bytes into lines of JSON. */
class LineReader {
  #rest: Buffer = Buffer.alloc(0);

  push(chunk: Buffer): readonly unknown[] {
    const bytes = Buffer.concat([this.#rest, chunk]);
    const end = bytes.lastIndexOf('\n') + 1;
    this.#rest = bytes.subarray(end);
    return bytes
      .toString('utf8', 0, end)
      .split('\n')
      .filter((line) => line !== '')
      .map((line): unknown => JSON.parse(line));
  }
}

/** Records the frames that reach the other side. */
class Connection implements SteeredConnection {
  isLive = true;
  readonly arrived: unknown[] = [];
  wasReset = false;
  readonly #reader = new LineReader();

  handOn(bytes: Buffer): void {
    this.arrived.push(...this.#reader.push(bytes));
  }

  send(bytes: Buffer): void {
    this.handOn(bytes);
  }

  reset(): void {
    this.wasReset = true;
    this.isLive = false;
  }
}

let gate: MessageGate;
let link: SteeredLink;
let connection: Connection;
let read: (chunk: Buffer) => void;

beforeEach(() => {
  gate = new MessageGate();
  link = new SteeredLink({ from: 'n1', to: 'n2' }, { gate, support: lines });
  connection = new Connection();
  read = link.reader(connection);
});

describe('a steered link', () => {
  test.each([1, 2, 3, 5, 7, 64, 100_000])('splits frames that arrive in chunks of %i bytes', (chunkBytes) => {
    const stream = Buffer.concat([hello, 17, [chosen(1), chosen(2)], 18, [], [chosen(3)]].map(encodeFrame));
    for (let at = 0; at < stream.length; at += chunkBytes) read(stream.subarray(at, at + chunkBytes));
    expect(connection.arrived).toEqual([hello, 17, 18]);
    expect(gate.held).toEqual([1, 2, 3].map((next) => ({ from: 'n1', to: 'n2', message: chosen(next) })));
    gate.release(({ message }) => message['next'] !== 2);
    expect(connection.arrived.slice(3)).toEqual([[chosen(1)], [chosen(3)]]);
  });

  test('sends released messages over the newest connection', () => {
    read(Buffer.concat([hello, [chosen(1)]].map(encodeFrame)));
    const again = new Connection();
    link.reader(again)(encodeFrame(hello));
    read(encodeFrame(19)); // the old one lives on for a moment
    gate.release(() => true);
    expect(again.arrived).toEqual([hello, [chosen(1)]]);
    expect(connection.arrived).toEqual([hello, 19]);
  });

  test('buffers released messages for the next connection while disconnected', () => {
    read(Buffer.concat([hello, [chosen(1), chosen(2)]].map(encodeFrame)));
    connection.isLive = false;
    gate.release(() => true);
    const again = new Connection();
    link.reader(again)(encodeFrame(hello));
    expect(again.arrived).toEqual([hello, [chosen(1)], [chosen(2)]]);
    link.reader(new Connection())(encodeFrame(hello));
    expect(connection.arrived).toEqual([hello]);
  });

  test('that is cut drops released messages, and delivers again after healing', () => {
    read(Buffer.concat([hello, [chosen(1), chosen(2)]].map(encodeFrame)));
    link.cut();
    gate.release(({ message }) => message['next'] === 1);
    link.heal();
    gate.release(() => true);
    expect(connection.arrived).toEqual([hello, [chosen(2)]]);
  });

  test('resets a connection that sends an invalid frame', () => {
    read(Buffer.concat([hello, null].map(encodeFrame)));
    expect(connection.wasReset).toBe(true);
    expect(gate.held).toEqual([]);
  });
});
