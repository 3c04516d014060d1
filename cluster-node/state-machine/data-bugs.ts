import { type DataRules, dataRules } from './data-rules.ts';

/** A deliberate bug in the data that the nodes replicate. The protocol is correct, so all nodes have the same wrong data. */
export type DataBug = Readonly<{ wrongStep: string; rules: Partial<DataRules> }>;

const sumsMax = 100;
const lengthMax = 20;
const blockLength = 512;

/** Every data bug, by its `--mutant` name. Registers with small values have none of them, so only other workloads can notice them. */
export const dataBugs: ReadonlyMap<string, DataBug> = new Map<string, DataBug>([
  [
    'repeated-add',
    {
      wrongStep: 'an addition to a multiple of ten is applied twice',
      rules: { sum: (before, added) => before + (before % 10 === 0 ? 2 * added : added) },
    },
  ],
  [
    'overflow',
    {
      wrongStep: `a number that reaches ${sumsMax} starts again at 0`,
      rules: { sum: (before, added) => (before + added) % sumsMax },
    },
  ],
  [
    'no-rollback',
    {
      wrongStep: 'a rejected transaction keeps the changes made before the failed condition',
      rules: { kept: (changes) => changes },
    },
  ],
  [
    'half-commit',
    {
      wrongStep: 'a transaction that changes several keys keeps only its first change',
      rules: { kept: (changes, isRejected) => new Map([...dataRules.kept(changes, isRejected)].slice(0, 1)) },
    },
  ],
  ['no-conditions', { wrongStep: 'the conditions of transactions are ignored', rules: { meets: () => true } }],
  [
    'short-lists',
    {
      wrongStep: `a list forgets its oldest element when it has more than ${lengthMax}`,
      rules: { appended: (before, element) => [...before, element].slice(-lengthMax) },
    },
  ],
  [
    'torn-writes',
    {
      wrongStep: `a write to a register replaces only the first ${blockLength} characters of a string`,
      rules: {
        written: (before, value) =>
          typeof before === 'string' && typeof value === 'string'
            ? value.slice(0, blockLength) + before.slice(blockLength)
            : value,
      },
    },
  ],
]);
