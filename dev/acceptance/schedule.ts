import type { Case, CaseKind } from './cases.ts';

/**
 * Runs two cases at a time, the longest first. As long as both kinds are left, one of the two computes while the other waits. The cases
 * that need the machine alone come last. After `signal` is aborted, no further case starts.
 */
export async function runCases(
  chosen: readonly Case[],
  run: (one: Case) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  const left = new Set(chosen.toSorted((one, other) => other.seconds - one.seconds));
  const runAll = async (...kinds: readonly CaseKind[]): Promise<void> => {
    for (const kind of kinds) {
      for (const one of left) {
        if (one.kind !== kind || signal.aborted) continue;
        left.delete(one);
        await run(one);
      }
    }
  };
  await Promise.all([runAll('computing', 'waiting'), runAll('waiting', 'computing')]);
  await runAll('alone');
}

/** About the time that `runCases` takes, if each case keeps to its seconds. */
export function plannedSeconds(chosen: readonly Case[]): number {
  const alone = chosen.filter(({ kind }) => kind === 'alone').map(({ seconds }) => seconds);
  const shared = chosen.filter(({ kind }) => kind !== 'alone').map(({ seconds }) => seconds);
  return sum(alone) + Math.max(sum(shared) / 2, ...shared);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
