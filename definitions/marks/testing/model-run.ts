import type { HistoryVerdict, Op } from '#checker';
import { errorMessage, seededRng } from '#foundation';
import { customWorkload, marksDefinition, marksName } from '#workloads';
import type { HttpAnswer } from '../../yaml/answer-part.ts';
import { curlLine, type PastedRequest } from '../curl-line.ts';
import { Ledger, type StatedTimes } from '../ledger.ts';
import type { Application } from '../line-sender.ts';
import { MarksClient } from '../marks-client.ts';
import { proveMarks } from '../prove-marks.ts';

export type Row = Readonly<{ id: number; text: string; atMs: number }>;

/** `phase`: before, during or after the one fault of the run. */
export type Store = { rows: Row[]; lastId: number; nowMs: number; phase: 'before' | 'during' | 'after' };

/** An application in memory. `fault`: what the fault does to its data. */
export type Model = Readonly<{
  write?: string;
  read?: string;
  times?: StatedTimes;
  post?: (store: Store, request: PastedRequest) => HttpAnswer;
  get: (store: Store, url: URL) => HttpAnswer;
  fault?: (store: Store) => void;
}>;

export function answer(status: number, body: unknown = '', headers: HttpAnswer['headers'] = {}): HttpAnswer {
  return { status, headers, body: typeof body === 'string' ? body : JSON.stringify(body) };
}

export function insert(store: Store, text: string | null): Row {
  const row = { id: ++store.lastId, text: text ?? '', atMs: store.nowMs };
  store.rows.push(row);
  return row;
}

export function parsed(line: string): PastedRequest {
  return curlLine(line, { variables: (name) => `value-of-${name}`, folder: import.meta.dirname });
}

/** The verdict of a run with 30 writes before a kill, 3 during it and 30 after it, in virtual time. @throws UsageError of the proof */
export async function modelRun(model: Model): Promise<HistoryVerdict> {
  const { get, post = (own, { body }) => answer(201, { id: insert(own, body).id }), times = {} } = model;
  const store: Store = { rows: [], lastId: 0, nowMs: 0, phase: 'before' };
  const application: Application = {
    send: async (request, kind) => {
      store.nowMs += 2;
      return kind === 'write' ? post(store, request) : get(store, new URL(request.target, request.origin));
    },
    nowMs: () => store.nowMs,
    sleep: async (delayMs) => {
      await new Promise(setImmediate);
      store.nowMs += delayMs;
    },
    close: () => undefined,
  };
  const write = parsed(model.write ?? 'curl localhost/notes -d text=hello');
  const proof = await proveMarks(
    { write, read: model.read === undefined ? null : parsed(model.read) },
    application,
    String,
  );
  const ledger = new Ledger(proof, { write, quote: String, times, nowMs: store.nowMs });
  const session = new MarksClient(ledger).session('web', () => application);
  const ops: Op[] = [];
  const record = (op: Omit<Op, 'index' | 'timeNs'>): number =>
    ops.push({ ...op, index: ops.length, timeNs: store.nowMs * 1e6 });
  const perform = async (op: Pick<Op, 'f' | 'key' | 'final'>): Promise<unknown> => {
    const line = { ...op, process: ops.length, value: null };
    record({ ...line, type: 'invoke' });
    await session.perform(op.f, null, op.key?.toString()).then(
      (value) => record({ ...line, type: 'ok', value }),
      (error: unknown) => record({ ...line, type: 'info', error: errorMessage(error) }),
    );
    return ops.at(-1)?.value;
  };
  const definition = marksDefinition('POST /notes');
  for (let number = 0; number < 84; number++) {
    store.nowMs += 100;
    if (number === 40) model.fault?.(store);
    if (number === 40 || number === 44) {
      store.phase = number === 40 ? 'during' : 'after';
      const value = { phase: number === 40 ? 'inject' : 'heal', window: 0, fault: { kind: 'kill', nodes: ['db'] } };
      record({ process: 'nemesis', type: 'info', f: 'kill', value });
    }
    await perform(definition.next(number, seededRng(1)));
  }
  for (const key of new Set(ops.flatMap((op) => op.key ?? [])))
    for (let left = 1000; left > 0 && (await perform({ f: 'read', key, final: true })) === 'not yet known'; ) left -= 1;
  const { check } = customWorkload(marksName, definition);
  if (typeof check !== 'function') throw new Error('the workload has no check of its own');
  return check(ops, { timeLimitMs: 1000, signal: new AbortController().signal });
}
