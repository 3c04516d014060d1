import type { Op } from '#checker';
import { nemesisEvent, purposeWords } from '#harness/judge';
import type { LeaderSpan } from '#harness/stored';
import { describeFault, type NemesisEvent } from '#nemesis';
import { faultWords } from './fault-words.ts';
import type { PageData } from './page-data.ts';

/** Something that the controller saw, shown between the log lines. */
export type LogEvent = Readonly<{ kind: 'violation' | 'crash' | 'fault' | 'leader'; atMs: number; text: string }>;

/** A violation may consist of thousands of operations, such as lost writes. */
const blamedMax = 20;

const steps: Readonly<Partial<Record<string, string>>> = {
  inject: 'is being injected',
  healing: 'is being healed',
  heal: 'is healed',
};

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
  const step = event === null ? null : stepOf(event);
  if (event === null || step === null || !('fault' in event)) return [];
  const name = event.phase === 'added' ? `A fault ${purposeWords[event.purpose]}` : `Fault ${event.window + 1}`;
  return [
    {
      kind: 'fault',
      atMs: op.timeNs / 1e6,
      text: `${name} ${step}: ${faultWords(describeFault(event.fault))}`,
    },
  ];
}

/** The operations of a window are counted from its first proof, so the log shows that moment too. */
function stepOf(event: NemesisEvent): string | null {
  if (event.phase === 'probe') return event.when === 'injected' && event.effective ? 'is proved to be in force' : null;
  return steps[event.phase === 'added' ? event.stage : event.phase] ?? null;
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
