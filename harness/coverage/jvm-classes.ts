import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { helperProgram } from '#foundation';
import { ownClasses } from '#simulator';
import { NotCoverable } from './blocks.ts';

const compileTimeoutMs = 120_000;

/** It does not depend on how the classes are packed, or on their order. `main`: as the `name` of a `NewProgram`. */
export function classesHash(classPath: readonly string[], main: string): string {
  const hash = createHash('sha256').update(main);
  const source = sourceIn(classPath);
  const classes = source === undefined ? ownClasses(classPath) : new Map([['', readFileSync(source)]]);
  for (const name of [...classes.keys()].toSorted()) hash.update(classes.get(name) ?? '');
  return hash.digest('hex');
}

/** The program's own classes, by name. Those of `java Store.java` are only in its memory, so they are compiled again. @throws NotCoverable */
export async function jvmClasses(
  classPath: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Buffer>> {
  const source = sourceIn(classPath);
  if (source === undefined) return ownClasses(classPath);
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-classes-'));
  try {
    const args = ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-sourcepath', dirname(source), '-d', folder, source];
    const { code, failed } = await execa(helperProgram('javac'), args, {
      reject: false,
      timeout: compileTimeoutMs,
      cancelSignal: signal,
    });
    if (code === 'ENOENT') throw new NotCoverable('runs from its source, so it needs javac on the PATH; install a JDK');
    if (failed)
      throw new NotCoverable('runs from its source, which javac cannot compile alone; start it from its classes');
    return ownClasses([folder]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function sourceIn(classPath: readonly string[]): string | undefined {
  return classPath.find((path) => path.endsWith('.java'));
}
