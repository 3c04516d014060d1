import { type EventTimes, untried } from '../doubt.ts';
import { runsBackwards } from '../in-time-order.ts';
import { neverReturned } from '../operation-table.ts';
import type { FieldColumn } from './field-column.ts';
import { aboutIgnored, quoted, said } from './questions.ts';
import type { Raised, Seen } from './seen.ts';

/** The doubts about whether the lines are in the order in which the events happened. */
export function* orderDoubts(seen: Seen): Generator<Raised> {
  const { table, observed, fields } = seen;
  const { clock } = observed.examples;
  if (table.times !== null && runsBackwards(table, table.times)) {
    const names = fields.filter(({ readAs }) => readAs.includes('time')).map(({ path }) => quoted(path));
    const readings = [{ kind: 'order', times: table.times }] as const;
    const question = `time runs backwards in ${names.join(' and ')}, and ordering the events by time changes the verdict. Add --order time if all times come from one clock, or --order lines if the lines are in the order of the events`;
    yield { question, ifValid: readings, ifInvalid: readings };
  }
  if (clock) {
    const question = `time seems to run backwards at ${said(clock.entry)}, and such times cannot be read. Record numbers or ISO dates, or add --order lines if the lines are in the order of the events`;
    yield { question, place: clock.place, ifValid: untried, ifInvalid: untried };
  }
  if (table.times !== null) return;
  for (const column of observed.columns.values()) {
    const times = timesOf(seen, column);
    if (times === null || !runsBackwards(table, times)) continue;
    const readings = [{ kind: 'order', times }] as const;
    yield { question: aboutIgnored(column.field, 'time'), ifValid: readings, ifInvalid: readings };
  }
}

/** Transactions that come as completions alone may have their start and end in ignored fields. */
export function* ignoredIntervals(seen: Seen): Generator<Raised> {
  const names = [...seen.observed.columns.values()]
    .filter(({ field, endTime }) => field.role === 'unknown' && endTime.isUsed)
    .map(({ field }) => quoted(field.path));
  if (names.length < 2) return;
  const question = `the ignored fields ${names.join(', ')} may be the start and the end of each transaction, and the verdict could depend on that. Add --fields start=NAME,end=NAME, or --ignore-fields with their names`;
  yield { question, ifValid: untried };
}

/** The values of a field, if they could be times: they grow within each process. A counter must also never repeat. */
function timesOf(seen: Seen, { field, callTime, endTime }: FieldColumn): EventTimes | null {
  if (!callTime.isUsed || !endTime.isUsed) return null;
  const { size, process, ret } = seen.table;
  const times = { callNs: new Float64Array(size), retNs: new Float64Array(size) };
  const latest = new Map<number | undefined, number>();
  let lasting = 0;
  for (let row = 0; row < size; row += 1) {
    const call = seen.at(callTime, row);
    const end = ret[row] === neverReturned ? call : seen.at(endTime, row);
    if (!(call >= (latest.get(process[row]) ?? 0) && end >= call)) return null;
    latest.set(process[row], end);
    lasting += Number(end > call);
    times.callNs[row] = call;
    times.retNs[row] = end;
  }
  return lasting > 0 && (field.role !== 'counter' || new Set(times.callNs).size === size) ? times : null;
}
