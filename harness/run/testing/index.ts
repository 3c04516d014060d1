/** The names that only the tests of other parts need. */

export { isImpatient } from '../clients/is-impatient.ts';
export { executeRun } from '../execute-run.ts';
