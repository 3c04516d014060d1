import { compareStored, storedComparisonText } from '#harness/nightly';
import { printResult } from './print.ts';

/** Prints two stored runs, or two nights, side by side. */
export async function compareCommand(
  one: string,
  other: string,
  options: Readonly<{ json?: boolean }>,
): Promise<number> {
  const compared = await compareStored(one, other);
  printResult(options, compared, () => storedComparisonText(compared));
  return 0;
}
