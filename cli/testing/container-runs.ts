import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './call-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');
/** The store of the current test. */
export let store: string;

/** Gives each test of a file a new store. */
export function useStores(): void {
  beforeEach(() => {
    store = testFolder('ballotproof-custom-faults-');
  });
}

export function run(system: string, options: string): ReturnType<typeof callBallotproof> {
  const words = `--environment docker --seed 1 --rate 50 --nemesis-interval 8 ${options}`.split(' ');
  return callBallotproof('run', 'register', '--system', system, ...words, '--store', store);
}

export function storeWithAgent(command: string): string {
  const path = join(store, 'my-kv.yaml');
  const text = readFileSync(join(examples, 'my-kv.yaml'), 'utf8').replace('./my-kv', join(examples, 'my-kv'));
  writeFileSync(path, `${text}processes:\n  agent: ${command}\n`);
  return path;
}

export const kept = (name: string): string => readFileSync(join(store, 'latest', name), 'utf8');
