import type { EventTimes } from './doubt.ts';
import { onlyRows } from './only-rows.ts';
import { neverReturned, type OperationTable } from './operation-table.ts';

/**
 * The table with its events in the order of their times. Events at the same time are concurrent, unless they belong to one process.
 * An event without a time has that of the event before it, and the time of a process never goes back.
 */
export function inTimeOrder(table: OperationTable, times: EventTimes): OperationTable {
  const events = [...eventsByPosition(table)];
  const time = new Float64Array(2 * table.size);
  // At the same time, the first invocations of all processes come first, then their completions, and so on.
  const turn = new Int32Array(2 * table.size);
  const lastOfProcess = new Map<number, number>();
  let before = -Infinity;
  for (const event of events) {
    const process = table.process[event >> 1] ?? 0;
    const own = timeOf(event, times);
    const last = lastOfProcess.get(process) ?? -1;
    const lastTime = time[last] ?? -Infinity;
    before = Math.max(Number.isNaN(own) ? before : own, lastTime);
    time[event] = before;
    turn[event] = before === lastTime && last >= 0 ? (turn[last] ?? 0) + 1 : event & 1;
    lastOfProcess.set(process, event);
  }
  events.sort((a, b) => (time[a] === time[b] ? (turn[a] ?? 0) - (turn[b] ?? 0) : (time[a] ?? 0) - (time[b] ?? 0)));
  const call = table.call.slice();
  const ret = table.ret.slice();
  for (const [position, event] of events.entries()) (event & 1 ? ret : call)[event >> 1] = position;
  const rows = events.filter((event) => (event & 1) === 0).map((event) => event >> 1);
  return onlyRows({ ...table, call, ret }, rows);
}

/** Whether some event has an earlier time than an event before it. */
export function runsBackwards(table: OperationTable, times: EventTimes): boolean {
  let latest = -Infinity;
  for (const event of eventsByPosition(table)) {
    const time = timeOf(event, times);
    if (time < latest) return true;
    if (time > latest) latest = time;
  }
  return false;
}

/** `2 * row` for an invocation, and one more for a completion. */
function eventsByPosition({ size, call, ret }: OperationTable): Int32Array {
  let positions = 0;
  for (let row = 0; row < size; row += 1) {
    positions = Math.max(positions, 1 + ((ret[row] === neverReturned ? call[row] : ret[row]) ?? 0));
  }
  const eventAt = new Int32Array(positions).fill(-1);
  for (let row = 0; row < size; row += 1) {
    eventAt[call[row] ?? 0] = 2 * row;
    if (ret[row] !== neverReturned) eventAt[ret[row] ?? 0] = 2 * row + 1;
  }
  let count = 0;
  for (let at = 0; at < positions; at += 1) if (eventAt[at] !== -1) eventAt[count++] = eventAt[at] ?? 0;
  return eventAt.subarray(0, count);
}

function timeOf(event: number, { callNs, retNs }: EventTimes): number {
  return (event & 1 ? retNs : callNs)[event >> 1] ?? Number.NaN;
}
