import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { programs } from './simulate.ts';

/** With this variable, the tests of JVM programs use another `java`. */
const java = process.env['BALLOTPROOF_TEST_JAVA'] ?? '/usr/bin/java';
const quick = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

export type Ledger = Readonly<{
  folder: string;
  classes: string;
  command(...options: readonly string[]): readonly string[];
}>;

/** Compiles `Ledger.java` for the tests of a file. Without options, its command has the folder of the classes as its class path. */
export function compiledLedger(): Ledger {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-ledger-'));
  const classes = join(folder, 'classes');
  beforeAll(() => {
    const options = [...quick.map((option) => `-J${option}`), '--release', '11', '-d', classes];
    execFileSync('javac', [...options, join(programs, 'Ledger.java')]);
  }, 60_000);
  afterAll(() => rmSync(folder, { recursive: true }));
  const command = (...options: readonly string[]): readonly string[] => [
    java,
    ...quick,
    ...options,
    ...(options.includes('-jar') ? [] : ['-cp', classes, 'demo.store.Ledger']),
  ];
  return { folder, classes, command };
}
