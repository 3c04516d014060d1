import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { invariant } from '#foundation';

const examples = join(import.meta.dirname, '../../../examples/systems');

/** A text of an example's server.py, and its replacement. */
export type Patch = readonly [text: string, replacement: string];

export type PaxosExample = 'flexible-paxos' | 'fast-paxos' | 'cas-paxos';

const commonest = 'return max(counts, key=counts.get)';

/** The wrong rules of Paxos that tests of single faults use. dev/bench/rules has those for `quorum certify`. */
export const wrongRules: Readonly<Record<'fast-paxos' | 'cas-paxos', Readonly<Record<string, Patch>>>> = {
  'fast-paxos': {
    'pick the commonest value': [' if round == highest', ''],
    'want one vote too many': [commonest, `${commonest} if len(counts) == 1 else NOTHING`],
    // This is right while all nodes have the same fast quorum.
    'pick by a threshold': [
      commonest,
      'return next((value for value in counts if counts[value] >= PHASE1 + FAST - len(addresses)), next(iter(counts)))',
    ],
    'forget a promise': ['self.persist(round=round)\n', 'self.promised = round\n'],
  },
  'cas-paxos': {
    'pick the lowest round': ['picked = max(', 'picked = min('],
    'count one vote too few': ['self.ask(args.classic,', 'self.ask(args.classic - 1,'],
  },
};

/** Copies an example to `folder`, and returns the path of its definition. */
export function patchedExample(name: PaxosExample, folder: string, patch?: Patch): string {
  for (const file of [name, `${name}.yaml`]) cpSync(join(examples, file), join(folder, file), { recursive: true });
  if (patch !== undefined) {
    const server = join(folder, name, 'server.py');
    const source = readFileSync(server, 'utf8');
    invariant(source.includes(patch[0]), 'a patch fits its example', { name, patch });
    writeFileSync(server, source.replace(...patch));
  }
  return join(folder, `${name}.yaml`);
}
