import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { OperatingError } from '#foundation';
import { isInAny } from './cleaners.ts';

/** Something that the archive lacks. `what` may be the name of a file. */
export type LeftOut = Readonly<{ what: string; why: string }>;

/** A private temporary folder in which an archive is put together. Only its `members` are packed. */
export class Stage implements Disposable {
  readonly temporary: string = realpathSync(mkdtempSync(join(tmpdir(), 'ballotproof-export-')));
  /** It lies deeper, because a definition may use files above its project. */
  readonly root: string = join(this.temporary, 'unpacked', 'archive');
  readonly members: Set<string> = new Set();
  readonly leftOut: LeftOut[] = [];

  /** Creates the folder of a file, and returns its path. @throws OperatingError RUN_UNREADABLE */
  pathOf(name: string): string {
    const path = join(this.root, name);
    if (!isInAny(path, [this.temporary]))
      throw new OperatingError('RUN_UNREADABLE', `the run names the file ${name}, which is outside of it.`);
    mkdirSync(dirname(path), { recursive: true });
    return path;
  }

  put(name: string, content: string | Buffer, isExecutable: boolean = false): void {
    writeFileSync(this.pathOf(name), content, { mode: isExecutable ? 0o755 : 0o644 });
    this.members.add(name);
  }

  putJson(name: string, value: unknown): void {
    this.put(name, `${JSON.stringify(value, null, 2)}\n`);
  }

  read(name: string): Buffer {
    return readFileSync(this.pathOf(name));
  }

  leaveOut(what: string, why: string): void {
    this.members.delete(what);
    if (!this.leftOut.some((one) => one.what === what)) this.leftOut.push({ what, why });
  }

  [Symbol.dispose](): void {
    rmSync(this.temporary, { recursive: true, force: true });
  }
}
