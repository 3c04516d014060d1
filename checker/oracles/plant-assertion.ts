import type { RunRecords, SeenAssertion } from './oracle.ts';

/** A copy of the records in which an assertion is false that may not fail. */
export function plantAssertion(records: RunRecords): readonly RunRecords[] {
  const { assertions = [], allowedAssertions = [] } = records;
  return assertions.slice(-1).map((last) => {
    const message = [last.message, ...allowedAssertions].join(' ');
    const failed: SeenAssertion = { ...last, message, kind: 'always', result: 'false' };
    return { ...records, assertions: [...assertions, failed] };
  });
}
