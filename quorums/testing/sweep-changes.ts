import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Calculation, judgeChanges, type Score } from './judge-changes.ts';
import { type Pair, pairsOfSizes, pairsOfWeights, randomPairs } from './judged-pairs.ts';

// `npm run bench -- changes [GROUP] [--checkout DIR]`: compares the calculation of changes with the judge. Exit status 1: they disagree.
// `--checkout` also scores the calculation of another checkout.

const groups: Readonly<Record<string, () => readonly Pair[]>> = {
  sizes: () => [3, 4, 5].flatMap((count) => pairsOfSizes([count])),
  members: () =>
    pairsOfSizes([3, 4, 5]).filter(
      ([today, candidate]) =>
        today.kind === 'cardinality' && candidate.kind === 'cardinality' && today.nodes !== candidate.nodes,
    ),
  weights: () => pairsOfWeights([1, 2]),
  others: () => randomPairs(500, 5, 1),
};

process.exitCode = await sweep(process.argv.slice(2));

async function sweep(args: readonly string[]): Promise<number> {
  const at = args.indexOf('--checkout');
  const other = at < 0 ? null : resolve(args[at + 1] ?? 'DIR', 'quorums/internal.ts');
  const named = at < 0 ? args : args.toSpliced(at, 2);
  if ((other !== null && !existsSync(other)) || named.some((name) => !Object.hasOwn(groups, name))) {
    console.error(
      `changes takes the groups ${Object.keys(groups).join(', ')}, and --checkout with the folder of a checkout.`,
    );
    return 254;
  }
  const ofOther = other === null ? null : ((await import(pathToFileURL(other).href)) as Calculation);
  let status = 0;
  for (const [name, pairsOf] of Object.entries(groups)) {
    if (named.length > 0 && !named.includes(name)) continue;
    const pairs = pairsOf();
    if (ofOther !== null) report(`${name}, by the other checkout`, pairs, judgeChanges(pairs, ofOther));
    if (!report(name, pairs, judgeChanges(pairs))) status = 1;
  }
  return status;
}

/** Prints a score with examples of its mistakes. Returns whether it has none. */
function report(name: string, pairs: readonly Pair[], score: Score): boolean {
  const { verdicts, safeVerdicts, calledSafe, calledUnsafe, wrongPairs, sequences, wrongSequences } = score;
  console.log(`${name}: ${pairs.length} pairs, ${wrongPairs} with a wrong verdict`);
  console.log(
    `  ${verdicts} verdicts (${safeVerdicts} safe): ${calledSafe.length} wrongly safe, ${calledUnsafe.length} wrongly unsafe`,
  );
  console.log(`  ${sequences} advised sequences: ${wrongSequences.length} wrong`);
  const examples = [calledSafe, calledUnsafe, wrongSequences].flatMap((list) => list.slice(0, 3));
  for (const example of examples) console.log(`  ${example}`);
  return examples.length === 0;
}
