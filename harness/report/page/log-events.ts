import type { Op } from '#checker';
import { describeFault } from '#nemesis';
import { nemesisEvent } from '../../judge/fault-windows.ts';
import type { LeaderSpan } from '../../run/leader-spans.ts';
import { faultWords } from './fault-words.ts';
import type { PageData } from './page-data.ts';

/** Something that the controller saw, shown between the log lines. */
export type LogEvent = Readonly<{ kind: 'violation' | 'crash' | 'fault' | 'leader'; atMs: number; text: string }>;

/** A violation may consist of thousands of operations, such as lost writes. */
const blamedMax = 20;

/** The faults, the leaders and the operations of the violation, by time. */
export function logEvents(ops: readonly Op[], data: PageData, leaders: readonly LeaderSpan[]): readonly LogEvent[] {
  return [
    ...ops.flatMap(faultEvents),
    ...leaders.map(
      ({ startMs, text }): LogEvent => ({ kind: 'leader', atMs: startMs, text: `Seen as leader: ${text}` }),
    ),
    ...violationEvents(data),
  ].toSorted((one, other) => one.atMs - other.atMs);
}

function faultEvents(op: Op): readonly LogEvent[] {
  const event = nemesisEvent(op);
  if (event?.phase !== 'inject' && event?.phase !== 'healing' && event?.phase !== 'heal') return [];
  const step = { inject: 'begins', healing: 'is being healed', heal: 'is healed' }[event.phase];
  return [
    {
      kind: 'fault',
      atMs: op.timeNs / 1e6,
      text: `Fault ${event.window + 1} ${step}: ${faultWords(describeFault(event.fault))}`,
    },
  ];
}

function violationEvents({ operations, functions, keys, nodes }: PageData): readonly LogEvent[] {
  const { isBlamed, startMs, tookMs, f, key, node, text } = operations;
  const blamed = isBlamed.flatMap((is, at) => (is === 1 ? at : []));
  return blamed.slice(-blamedMax).map((at) => {
    const where = nodes[node[at] ?? -1];
    const words = [functions[f[at] ?? -1], keys[key[at] ?? -1], text[at], where && `on ${where}`];
    return {
      kind: 'violation',
      atMs: (startMs[at] ?? 0) + Math.max(0, tookMs[at] ?? 0),
      text: `Part of the violation: ${words.filter(Boolean).join(' ')}`,
    };
  });
}
