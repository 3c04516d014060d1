/** Only the simulator reads the stack of a crash, so real nodes give the same crash another kind. */
import { outwardSign, type Violation } from '#harness/judge';
import { readResults } from '#harness/report';
import { type RunFiles, runFiles } from '#harness/stored';
import { isSameViolation, type WantedViolation } from '../lab/related-violations.ts';
import type { Attempt } from '../lab/search.ts';

/** The violation of `attempt` that is the `wanted` one of the `stored` run. The two may have run in different environments. */
export function counterpart(
  stored: RunFiles,
  wanted: Violation & WantedViolation,
  { violations = [], directory }: Attempt,
): Violation | undefined {
  const same = violations.find((one) => isSameViolation(wanted, one));
  const own = same === undefined && violations.length > 0 ? signOf(stored, wanted) : null;
  if (own === null || directory === null) return same;
  return violations.find((one) => {
    const other = signOf(runFiles(directory), one);
    return other?.words === own.words && other.isSimulated !== own.isSimulated;
  });
}

/** Null: the violation is no exit of a node. */
export function signOf(
  files: RunFiles,
  { node, atMs }: Violation,
): (ReturnType<typeof outwardSign> & Readonly<{ isSimulated: boolean }>) | null {
  if (node === undefined || atMs === null) return null;
  const { facts, plan } = readResults(files);
  const exit = facts.unexpectedExits.find(
    (one) => one.node === node && Math.abs((one.atNs ?? Infinity) / 1e6 - atMs) < 1,
  );
  return exit === undefined ? null : { ...outwardSign(exit, plan.nodes), isSimulated: facts.simulation !== undefined };
}
