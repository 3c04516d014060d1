/** The acceptance case `slow-variants` sets it, and runs each long test file that imports this one. */
export const variantsVariable = 'BALLOTPROOF_SLOW_VARIANTS';

/** Rows of a long test that only that acceptance case runs, such as a second system of the same kind. */
export function slowVariants<const Row>(...rows: readonly Row[]): readonly Row[] {
  return process.env[variantsVariable] === 'yes' ? rows : [];
}
