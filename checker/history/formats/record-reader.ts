import { HistoryError } from '../history-error.ts';
import type { ProcessName } from '../process-numbers.ts';
import type { TableBuilder } from '../table-builder.ts';
import { addEvent } from './add-event.ts';
import { isEtcdRequest } from './etcd-operation.ts';
import { intervalOperation, isIntervalRecord } from './interval-record.ts';
import type { Place } from './place.ts';
import { type Fields, plainFields } from './plain-fields.ts';
import { TimedOperations } from './timed-operations.ts';
import { isTipocketEvent, TipocketEvents } from './tipocket-events.ts';

/** How the records of a file are read. */
type Kind = Readonly<{ add: (record: unknown, place: Place) => void; end: () => void }>;

/** Adds the records of a JSON or EDN file to a table. The first record determines which tool's format is used. */
export class RecordReader {
  readonly #builder: TableBuilder;
  #kind: Kind | null = null;

  constructor(builder: TableBuilder) {
    this.#builder = builder;
  }

  get isEmpty(): boolean {
    return this.#kind === null;
  }

  /** @throws HistoryError with the location of the record */
  add(record: unknown, place: Place): void {
    this.#kind ??= this.#kindOf(record);
    this.#kind.add(record, place);
  }

  /** To be called after the last record. @throws HistoryError */
  end(): void {
    this.#kind?.end();
  }

  #kindOf(record: unknown): Kind {
    const builder = this.#builder;
    if (isTipocketEvent(record)) {
      const operations = new TimedOperations({ hasOwnStart: true });
      const events = new TipocketEvents(operations);
      return {
        add: (event, place) => events.add(event, place),
        end: () => {
          events.end();
          operations.addTo(builder);
        },
      };
    }
    if (isIntervalRecord(record)) {
      const operations = new TimedOperations({ hasOwnStart: isNumberedRegister(record) });
      const clients = new Set<ProcessName | null>();
      return {
        add: (operation, place) => {
          const timed = intervalOperation(operation, place);
          clients.add(timed.process);
          operations.add(timed);
        },
        end: () => {
          if (clients.size === 1 && isEtcdRecord(record)) throw oneClient([...clients].join(''));
          operations.addTo(builder);
        },
      };
    }
    return { add: (event, place) => addEvent(builder, event, place), end: () => undefined };
  }
}

/** `{"Input":{"Op":1,"Value":15}}`: a register in a Go program, which has its own initial value, often 0. */
function isNumberedRegister(record: unknown): boolean {
  const { op, key } = requestOf(record);
  return typeof op === 'number' && key === undefined;
}

function isEtcdRecord(record: unknown): boolean {
  return isEtcdRequest(requestOf(record));
}

function requestOf(record: unknown): Fields {
  return plainFields((plainFields(record) ?? {})['input']) ?? {};
}

/** etcd's tests write one file per client, and a client's reads return values that other clients wrote. */
function oneClient(client: string): HistoryError {
  return new HistoryError(
    'HISTORY_MALFORMED',
    `expected the operations of all clients, found only those of client ${client}; join the files: cat client-*/operations.json > all.json`,
  );
}
