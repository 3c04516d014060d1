import type { OperationTable } from '../history/operation-table.ts';
import { TableBuilder } from '../history/table-builder.ts';

/** `opsEach`: the operations on one log. `hasLoss`: every thousandth message is acknowledged and dropped. */
export type LogShape = Readonly<{ operations: number; opsEach: number; hasLoss: boolean }>;

const consumers = 5;
const pollMax = 20;

/** A history of logs, one after the other. Five clients take turns, and each polls every message. */
export function longLogHistory({ operations, opsEach, hasLoss }: LogShape): OperationTable {
  const builder = new TableBuilder();
  for (let key = 0; builder.size < operations; key += 1) {
    const messages: (readonly [number, number])[] = [];
    const received = Array.from({ length: consumers }, () => 0);
    const offsetAt = (place: number): number => messages[place]?.[0] ?? -1;
    let committed: number | null = null;
    for (let turn = 0; turn < opsEach; turn += 1) {
      const process = Math.floor(turn / 10) % consumers;
      const perform = (f: string, request: unknown, response: unknown): void => {
        builder.invoke({ process, f, key, value: request });
        builder.complete({ process, type: 'ok', f, key, value: response });
      };
      const count = received[process] ?? 0;
      if (turn % 10 < 4) {
        if (!hasLoss || builder.size % 1000 !== 1) messages.push([2 * turn, builder.size]);
        perform('send', builder.size, 2 * turn);
      } else if (turn % 10 < 8) {
        const polled = messages.slice(count, count + pollMax);
        received[process] = count + polled.length;
        perform('poll', { from: offsetAt(count - 1) + 1 }, polled);
      } else if (turn % 10 === 8) {
        committed = offsetAt(count - 1);
        perform('commit', committed, committed);
      } else perform('committed', null, committed);
    }
  }
  return builder.build();
}
