import { bugs, type Mutant, mutants } from '#cluster-node';
import { suggestion, UsageError } from '#foundation';

/** The mutants named by `--only`, or all of them if it is omitted. @throws UsageError with the nearest name */
export function wantedMutants(only: string | undefined): readonly Mutant[] {
  const all = [...mutants.values()];
  if (only === undefined) return all;
  const words = only.split(',').map((word) => word.trim());
  for (const word of words) {
    if (all.some((mutant) => isMeant(mutant, word))) continue;
    const isNumber = /^\d+$/.test(word);
    throw new UsageError(
      isNumber
        ? isBug(Number(word))
          ? `--only ${word}: bug ${word} has no mutant; docs/paxos/protocol-bugs.md explains why.`
          : `--only ${word}: there is no bug ${word}; docs/paxos/protocol-bugs.md lists ${bugs.length}.`
        : `--only "${word}" is unknown; ${suggestion(word, [...mutants.keys()])}`,
    );
  }
  return all.filter((mutant) => words.some((word) => isMeant(mutant, word)));
}

function isBug(wantedNumber: number): boolean {
  return bugs.some(({ number }) => number === wantedNumber);
}

function isMeant({ name, number }: Mutant, word: string): boolean {
  return name === word || String(number) === word;
}
