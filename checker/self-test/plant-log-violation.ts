import type { Op, OpType } from '../history/op.ts';
import { laterOffset, nextOffset, type Offset, offsetOf } from '../log/offset.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

type Step = readonly [f: string, request: unknown, response: unknown, type?: OpType];
/** The operations that show an anomaly, given three offsets after the end of a log. */
type Script = (first: Offset, second: Offset, third: Offset) => readonly Step[];

const [one, other] = ['planted', 'planted too'];
const send = (value: string, offset: Offset): Step => ['send', value, offset];
const poll = (from: Offset, ...messages: readonly (readonly [Offset, string])[]): Step => ['poll', { from }, messages];

/** By the code of the anomaly. */
const scripts: Readonly<Record<string, readonly [name: string, script: Script]>> = {
  'offset-conflict': ['shared offset', (a) => [send(one, a), send(other, a)]],
  'failed-send': ['message of a failed send', (a) => [['send', one, one, 'fail'], poll(a, [a, one])]],
  duplicate: ['duplicate message', (a, b) => [send(one, a), poll(a, [a, one], [b, one])]],
  reordered: ['reordered poll', (a, b) => [send(one, a), send(other, b), poll(a, [b, other], [a, one])]],
  skipped: ['skipped message', (a, b) => [send(one, a), send(other, b), poll(a, [b, other]), poll(a, [a, one])]],
  lost: ['lost message', (a, b) => [send(one, a), send(other, b), poll(a, [b, other])]],
  unseen: ['message that never arrives', (a) => [send(one, a), ['poll', { from: a, final: true }, []]]],
  'commit-regression': [
    'commit that goes back',
    (a, b) => [
      ['commit', a, a],
      ['commit', b, b],
      ['committed', null, a],
    ],
  ],
  'unsent-commit': ['commit from nowhere', (_a, _b, c) => [['committed', null, c]]],
  unsent: ['message from nowhere', (a) => [poll(a, [a, one])]],
};

export type LogPlanting = Readonly<{
  code: string;
  name: string;
  plant: (ops: readonly Op[], choose: Choice) => Planting;
}>;

/** For each anomaly of logs, a function that returns a copy of a history in which a client meets it at the end of one log. */
export const logPlantings: readonly LogPlanting[] = Object.entries(scripts).map(([code, [name, script]]) => ({
  code,
  name,
  plant: (ops, choose) => planted(ops, choose, name, script),
}));

function planted(ops: readonly Op[], choose: Choice, name: string, script: Script): Planting {
  const [sent] = shuffled(
    ops.filter(({ f, type }) => f === 'send' && type === 'ok'),
    choose,
  );
  const last = ops.at(-1);
  if (sent === undefined || last === undefined) return { kind: 'no-place', reason: 'no send succeeded' };
  const { key } = sent;
  const offsets = ops.flatMap(({ f, type, value, key: own }) =>
    own === key && (type === 'ok' || f === 'commit') ? offsetsIn(value) : [],
  );
  const first = nextOffset(offsets.reduce<Offset>(laterOffset, 0));
  // Workloads that share a run are known by their processes, so the new operations need one of this history.
  const latest = new Map(ops.map((op) => [op.process, op.type]));
  const [process] = [...latest].find(([each, type]) => each !== 'nemesis' && type !== 'invoke') ?? [];
  if (process === undefined) return { kind: 'no-place', reason: 'every client was waiting at the end' };
  const added = script(first, nextOffset(first), nextOffset(nextOffset(first)))
    .flatMap(([f, request, response, type = 'ok']) => [
      { f, type: 'invoke' as const, value: request },
      { f, type, value: response },
    ])
    .map(
      (event, place): Op => ({
        ...event,
        ...(key !== undefined && { key }),
        process,
        index: last.index + 1 + place,
        timeNs: last.timeNs,
      }),
    );
  return {
    kind: 'planted',
    ops: [...ops, ...added],
    sentence: `Operations at the end of ${key ?? 'the log'} show this anomaly: ${name}.`,
    key: key ?? null,
    changedIndices: added.map(({ index }) => index),
  };
}

/** The offsets in the result of any operation. */
function offsetsIn(value: unknown): readonly Offset[] {
  const found = Array.isArray(value)
    ? value.map((message: unknown) => (Array.isArray(message) ? message[0] : null))
    : [value];
  return found.flatMap((each) => offsetOf(each) ?? []);
}
