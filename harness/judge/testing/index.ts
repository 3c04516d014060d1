/** The names that only the tests of other parts need. */

export { accountOfRun } from '../account/account-of-run.ts';
export { evidenceOf } from '../evidence.ts';
export { faultCoverage } from '../fault-coverage.ts';
export { hostLoadUsual } from '../outages/judge-outage.ts';
export { failedReliances, relianceNotes } from '../outages/reliances.ts';
export { combinedVerdict } from '../proofs.ts';
export { runSelfTests } from '../self-tests.ts';
export { findings } from '../verdict-table.ts';
export { checkSchedule } from '../witness/check-schedule.ts';
