import { invariant } from '#foundation';
import { commitPlaces } from '../commit-places.ts';
import { type Doubt, untried } from '../doubt.ts';
import { describeFields, type FieldsRead } from '../fields/describe-fields.ts';
import { keyDoubts } from '../fields/key-doubts.ts';
import { fieldMeanings, type Mapping } from '../fields/mapping.ts';
import { Observations } from '../fields/observations.ts';
import { ignoredIntervals, orderDoubts } from '../fields/order-doubts.ts';
import { outcomeDoubts } from '../fields/outcome-doubts.ts';
import { OutcomeWords } from '../fields/outcome-words.ts';
import { ignored, quoted, said } from '../fields/questions.ts';
import { type Field, type Found, isEmpty, isRecord, type JsonRecord, RecordFields } from '../fields/record-fields.ts';
import { type Raised, Seen } from '../fields/seen.ts';
import { valueDoubts } from '../fields/value-doubts.ts';
import { HistoryError } from '../history-error.ts';
import { inTimeOrder } from '../in-time-order.ts';
import type { OperationTable } from '../operation-table.ts';
import type { TableBuilder } from '../table-builder.ts';
import { refuseEtcdWatch } from './etcd-operation.ts';
import { EventRecords, type PlainEvent, type PlainValues } from './event-records.ts';
import { JepsenFields } from './jepsen-fields.ts';
import { OperationRecords } from './operation-records.ts';
import { malformed, type Position, positionText } from './position.ts';
import { printed } from './printed.ts';
import { isOperation, recordShape, wrappedLists } from './record-shape.ts';
import { isTipocketEvent, TipocketEvents } from './tipocket-events.ts';

type Records = Readonly<{ fields: RecordFields; reader: EventRecords | OperationRecords }>;

/** Adds the records of a JSON or EDN history to a table. The first record determines whether they are events or whole operations. */
export class RecordReader {
  readonly builder: TableBuilder;
  readonly #mapping: Mapping;
  readonly #observed: Observations;
  readonly #jepsenFields = new JepsenFields();
  #records: Records | null = null;
  #tipocket: TipocketEvents | null = null;
  /** The object around the list of records: the path of the list, and its other fields. */
  #wrapper: Readonly<{ list: string; others: readonly (readonly [string, unknown])[] }> | null = null;
  #isEmpty = true;
  #ids: readonly number[] | null = null;

  constructor(builder: TableBuilder, mapping: Mapping = {}, keepsResults = false) {
    this.builder = builder;
    this.#mapping = mapping;
    this.#observed = new Observations(new OutcomeWords(mapping.outcomes), keepsResults);
  }

  get isEmpty(): boolean {
    return this.#isEmpty;
  }

  /**
   * @returns the meaning of the record, if `repeat` may add others like it
   * @throws HistoryError with the location of the record
   */
  add(record: unknown, place: Position): PlainEvent | null {
    if (this.#wrapper !== null)
      throw malformed(place, 'the end of the file after the object with the history', printed(record));
    const isFirst = this.#isEmpty;
    this.#isEmpty = false;
    if (isFirst) refuseEtcdWatch(record, place);
    if (!isFirst || !isRecord(record) || isOperation(record, this.#mapping)) return this.#addRecord(record, place);
    const lists = wrappedLists(record, this.#mapping);
    const filled = lists.filter(([, list]) => list.length > 0);
    const [wrapped = lists[0], second] = filled;
    if (wrapped === undefined) return this.#addRecord(record, place);
    const [list, items] = wrapped;
    if (second !== undefined) {
      const remedy = `Join them, or leave one out with ${ignored(second[0])}`;
      throw malformed(place, 'one list of operations', `${quoted(list)} and ${quoted(second[0])}`, remedy);
    }
    for (const [item, each] of items.entries()) this.#addRecord(each, { ...place, item });
    this.#wrapper = {
      list,
      others: Object.entries(record).filter(([name]) => name !== list.split('.')[0] && name !== list),
    };
    return null;
  }

  /** See `EventRecords.repeat`. */
  repeat(event: PlainEvent, values: PlainValues): void {
    const reader = this.#records?.reader;
    invariant(reader instanceof EventRecords, 'only events are repeated');
    reader.repeat(event, values);
  }

  fieldNamed(name: string): Field | undefined {
    return this.#records?.fields.named(name);
  }

  /** To be called after the last record. @throws HistoryError */
  end(): void {
    this.#tipocket?.end();
    if (this.#tipocket?.hasDumps === true)
      this.builder.note('The "dump" events are no operations, and are not checked.');
    if (this.#records?.reader instanceof OperationRecords) this.#ids = this.#records.reader.addTo(this.builder);
  }

  /** How the fields were read; null if there were no records. */
  get fieldsRead(): FieldsRead | null {
    if (this.#records === null) return null;
    const around = this.#wrapper?.others.map(([name]) => name) ?? [];
    const { isOfEvents } = this.#observed;
    return describeFields(this.#records.fields.all, {
      isOfEvents,
      list: this.#wrapper?.list,
      around,
      order: this.#mapping.order,
    });
  }

  /**
   * Puts the finished table in the order that was asked for, and adds what its records leave open.
   * @throws HistoryError HISTORY_MALFORMED if a field that the mapping names is in no record
   */
  withDoubts(table: OperationTable, file: string): OperationTable {
    if (this.#records === null) return table;
    const { all } = this.#records.fields;
    const { fields = {}, order } = this.#mapping;
    const refusal = (text: string): HistoryError => new HistoryError('HISTORY_MALFORMED', `${file}: ${text}.`);
    for (const meaning of fieldMeanings) {
      const path = fields[meaning];
      if (path === undefined || all.some((field) => field.path === path)) continue;
      throw refusal(
        `no record has the field ${quoted(path)}. The fields are ${all
          .slice(0, 20)
          .map((field) => quoted(field.path))
          .join(', ')}`,
      );
    }
    const isOrdered = this.#observed.isOfEvents && this.builder.hasRealTime;
    if (order === 'time' && this.#observed.isOfEvents && (table.times === null || !isOrdered)) {
      throw refusal(
        'the events cannot be ordered by time, because invocations have no time. Name the field with --fields time=NAME',
      );
    }
    const seen = new Seen(table, this.#observed, all, this.#ids);
    const raised = [
      ...valueDoubts(seen),
      ...this.#initialValues(),
      ...keyDoubts(seen),
      ...outcomeDoubts(seen),
      ...(isOrdered && order === undefined ? orderDoubts(seen) : []),
      ...(this.builder.hasRealTime ? [] : ignoredIntervals(seen)),
    ];
    const doubts = raised.map(
      ({ question, place, ifValid = [], ifInvalid = [], about = 'fields' }): Doubt => ({
        question: `${place === undefined ? file : positionText(place)}: ${question}.`,
        ifValid,
        ifInvalid,
        about,
      }),
    );
    const stated = (row: number): unknown => this.#observed.commits.get(this.#ids?.[row] ?? row);
    const doubted = {
      ...table,
      ...(doubts.length > 0 && { doubts }),
      ...(fields.commit !== undefined && {
        commit: commitPlaces(table, stated, (text) => refusal(`${quoted(fields.commit ?? '')} ${text}`)),
      }),
    };
    const unreadResult = this.#unreadResult(all);
    const { reader } = this.#records;
    const contradictions = reader instanceof OperationRecords ? reader.contradictions : [];
    return {
      ...(order === 'time' && table.times !== null ? inTimeOrder(doubted, table.times) : doubted),
      ...(contradictions.length > 0 && { contradictions }),
      ...(unreadResult !== null && { unreadResult }),
    };
  }

  /** See `OperationTable.unreadResult`. An ignored field counts if its name says that it holds an old value. */
  #unreadResult(fields: readonly Field[]): string | null {
    const { result } = this.#observed;
    if (result !== null) return `${result.f} at ${positionText(result.place)}, ${said(result.entry)}`;
    const isOld = /(?:^|\.)(?:prev|previous|old)[_-]?(?:value|val|kv)?$/i;
    const old = fields.find(({ path, readAs, isMapped }) => readAs.length === 0 && !isMapped && isOld.test(path));
    return old === undefined ? null : `an operation in ${quoted(old.path)}`;
  }

  #addRecord(record: unknown, place: Position): PlainEvent | null {
    if (!isRecord(record)) throw malformed(place, 'an event with "process", "type", "f" and "value"', printed(record));
    if (this.#records === null && this.#tipocket === null && isTipocketEvent(record)) {
      this.#tipocket = new TipocketEvents((operation, at) => this.#addFields(operation, at));
    }
    if (this.#tipocket === null) {
      const moved = this.#jepsenFields.moved(record);
      const event = this.#addFields(moved, place);
      return moved === record ? event : null;
    }
    this.#tipocket.add(record, place);
    return null;
  }

  #addFields(record: JsonRecord, place: Position): PlainEvent | null {
    if (isNemesis(record['process'])) return this.#skip();
    if (this.#records === null) {
      if (isOfNemesis(new RecordFields(this.#mapping).read(record))) return this.#skip();
      const { kind, fields, ...source } = recordShape(record, this.#mapping, this.#observed.words, place);
      const reader =
        kind === 'events'
          ? new EventRecords(this.builder, this.#observed)
          : new OperationRecords(this.#observed, source);
      this.#records = { fields, reader };
    }
    const found = this.#records.fields.read(record);
    if (isOfNemesis(found)) return this.#skip();
    const { reader } = this.#records;
    if (reader instanceof EventRecords) return reader.add(found, place);
    reader.add(found, place);
    return null;
  }

  #skip(): null {
    this.builder.skip();
    return null;
  }

  /** The object around the list may give the registers a first value, which the models do not have. */
  *#initialValues(): Generator<Raised> {
    for (const [name, value] of this.#wrapper?.others ?? []) {
      const isSet = !isEmpty(value) && printed(value) !== '{}';
      if (
        !isSet ||
        !/^(?:init|default|start.?(?:state|value))/i.test(name) ||
        this.#mapping.ignoreFields?.includes(name)
      )
        continue;
      const question = `the ignored field ${quoted(name)} could change the verdict, because objects are assumed to start empty. Record the initial values as the first writes, and add ${ignored(name)}`;
      yield { question, ifValid: untried, ifInvalid: untried };
    }
  }
}

/** Faults only use up a position. */
function isOfNemesis({ process }: Found): boolean {
  return isNemesis(process?.value);
}

function isNemesis(process: unknown): boolean {
  return process === 'nemesis' || process === ':nemesis';
}
