import { closeSync, lstatSync, openSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { type AssertionGap, type SeenAssertion, sdkAssertions } from '#checker';
import { hiddenSecrets, type Secrets } from '#foundation';
import type { CollectedAssertions } from '#interfaces';
import { createSdkFiles, SdkFileFollower, sdkFiles } from './docker/holder/sdk-file-follower.ts';

/** `isSimulated`: the simulator lets the files only grow, so nobody has to follow them. */
export type AssertionFilesParts = Readonly<{
  node: string;
  folder: string;
  secrets: Secrets;
  isSimulated: boolean;
  /** These messages stay as they are, because the plan has them too (default: none). */
  allowed?: readonly string[] | undefined;
}>;

const chunkBytes = 1 << 16;
const recordLengthMax = 1 << 24;
const detailsLengthMax = 300;
/** Messages that contain numbers must not fill the memory. Failures have a share of their own. */
const keptMax = 5000;

/** `own` with the variables that make the Antithesis SDKs write to `folder`, which is a path as the node sees it. */
export function withAssertionVariables<Value>(
  folder: string,
  own: Readonly<Record<string, Value>> = {},
): Readonly<Record<string, Value | string>> {
  const added = { ANTITHESIS_OUTPUT_DIR: folder, ANTITHESIS_SDK_LOCAL_OUTPUT: `${folder}/${sdkFiles.ofSdks}` };
  // They come first, because a simulated run depends on the order, and they replace those of the same name.
  return { ...added, ...own, ...added };
}

/** Collects the assertions of a node from its files. They may contain secrets, so they are removed at the end. */
export class AssertionFiles implements Disposable {
  /** The files that have all records. */
  readonly paths: readonly string[];
  readonly #parts: AssertionFilesParts;
  #follower: SdkFileFollower | null;

  constructor(parts: AssertionFilesParts) {
    const { folder, isSimulated } = parts;
    this.#parts = parts;
    this.paths = (isSimulated ? Object.values(sdkFiles) : [sdkFiles.whole]).map((name) => join(folder, name));
    createSdkFiles(folder);
    this.#follower = isSimulated ? null : new SdkFileFollower(folder);
  }

  /** Call it before the node starts again. */
  noteExit(): void {
    this.#follower?.look();
  }

  /** The first of each result of each assertion, and the first gap of each kind. `skipped`: the bytes to leave out, by path. */
  read(skipped: ReadonlyMap<string, number> = new Map()): CollectedAssertions {
    const { node, secrets, allowed = [] } = this.#parts;
    const hidden = (text: string): string => (allowed.includes(text) ? text : hiddenSecrets(text, secrets));
    const kept = new Map<string, SeenAssertion>();
    const counts = new Map<string, number>();
    const gaps = new Map<AssertionGap['code'], string>();
    const keep = (seen: SeenAssertion): void => {
      const sort = `${seen.kind} ${seen.result}`;
      const key = `${sort} ${seen.message}`;
      const count = counts.get(sort) ?? 0;
      if (kept.has(key) || count >= keptMax) return;
      counts.set(sort, count + 1);
      const details = hidden(seen.details).slice(0, detailsLengthMax);
      kept.set(key, { ...seen, message: hidden(seen.message), place: hidden(seen.place), details });
    };
    this.#follower?.look({ hasEnded: true });
    for (const path of this.paths) {
      if (lstatSync(path, { throwIfNoEntry: false })?.isFile() !== true) gaps.set('lost', '');
      else
        for (const piece of piecesOf(path, skipped.get(path) ?? 0)) {
          if (piece.includes('\0')) gaps.set('lost', '');
          const { assertions, unclear } = sdkAssertions(piece.replaceAll('\0', ''), node);
          assertions.forEach(keep);
          if (unclear[0] !== undefined && !gaps.has('unclear'))
            gaps.set('unclear', hidden(unclear[0]).replaceAll(/\s+/g, ' ').slice(0, detailsLengthMax));
        }
    }
    return { assertions: [...kept.values()], assertionGaps: [...gaps].map(([code, text]) => ({ node, code, text })) };
  }

  [Symbol.dispose](): void {
    this.#follower?.close();
    this.#follower = null;
    rmSync(this.#parts.folder, { recursive: true, force: true });
  }
}

/** A program may also write many events of its own, so the file is read in parts. Each line that begins with a brace begins one. */
function* piecesOf(path: string, from: number): Generator<string> {
  const file = openSync(path, 'r');
  const chunk = Buffer.alloc(chunkBytes);
  const decoder = new StringDecoder();
  try {
    let rest = '';
    for (let at = from, size = 1; size > 0; at += size) {
      size = readSync(file, chunk, 0, chunkBytes, at);
      const [first = '', ...others] = decoder.write(chunk.subarray(0, size)).split(/(?<=\n)(?=\{)/);
      const pieces = [rest + first, ...others];
      rest = size === 0 || (pieces.at(-1) ?? '').length > recordLengthMax ? '' : (pieces.pop() ?? '');
      yield* pieces;
    }
  } finally {
    closeSync(file);
  }
}
