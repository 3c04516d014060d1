import { readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { claimFolder, isObject, orElse, ReservedRoom, readJson } from '#foundation';
import { newDirectory } from '../run-store.ts';
import { storeEssential } from '../store-door.ts';

/** Each command has a folder in `parent`, with its report in `file`. Commands with the same `key` continue each other. */
export type AnswerPlace = Readonly<{ parent: string; file: string; key: string }>;

/**
 * The folder of a running command, with one owner and with room for its report. A report with a failure has the field `unanswered` until the
 * command has printed it. So if the command is killed, the next one can print it.
 */
export class AnswerFolder implements Disposable {
  readonly directory: string;
  readonly #place: AnswerPlace;
  readonly #claim: Disposable | null;
  readonly #room: ReservedRoom;

  /** Creates a folder that no other command has. */
  static create(place: AnswerPlace, name: string): AnswerFolder {
    const directory = newDirectory(place.parent, name);
    return new AnswerFolder(place, directory, claimFolder(directory));
  }

  /** Takes over the oldest folder whose command has died before it printed its failure. Null: there is none. */
  static takeOver(place: AnswerPlace): Readonly<{ folder: AnswerFolder; report: object }> | null {
    for (const name of orElse(() => readdirSync(place.parent), []).toSorted()) {
      const directory = join(place.parent, name);
      const claim = unansweredIn(directory, place) === null ? null : claimFolder(directory);
      if (claim === null) continue;
      // Its owner may have answered since the first look.
      const report = unansweredIn(directory, place);
      if (report !== null) return { folder: new AnswerFolder(place, directory, claim), report };
      claim[Symbol.dispose]();
    }
    return null;
  }

  private constructor(place: AnswerPlace, directory: string, claim: Disposable | null) {
    this.directory = directory;
    this.#place = place;
    this.#claim = claim;
    this.#room = new ReservedRoom(directory);
    this.#room.growTo(usualFileBytes);
  }

  /** Replaces the report. `isUnanswered`: it has a failure that is not printed yet. False: it could not be written. */
  writeReport(report: object, isUnanswered: boolean): boolean {
    const { file, key } = this.#place;
    return this.write(file, `${JSON.stringify({ ...report, ...(isUnanswered && { unanswered: key }) }, null, 2)}\n`);
  }

  /** Replaces a file, also on a full disk. False: it could not be written. */
  write(name: string, text: string): boolean {
    const isWritten = storeEssential(join(this.directory, name), text);
    this.#room.growTo(2 * Buffer.byteLength(text));
    return isWritten;
  }

  /** Frees the room, and removes the folder if it is empty. */
  [Symbol.dispose](): void {
    this.#room[Symbol.dispose]();
    this.#claim?.[Symbol.dispose]();
    orElse(() => rmdirSync(this.directory), undefined);
  }
}

const usualFileBytes = 32 * 1024;

function unansweredIn(directory: string, { file, key }: AnswerPlace): object | null {
  const stored = orElse(() => readJson(join(directory, file)), null);
  if (!isObject(stored)) return null;
  const { unanswered, ...report } = stored;
  return unanswered === key ? report : null;
}
