import { counted } from '#foundation';
import {
  type AssertionGap,
  held,
  type OracleVerdict,
  type RunRecords,
  type SeenAssertion,
  untested,
  violated,
} from './oracle.ts';

/** No `always` is false and no `unreachable` is reached. Each assertion that fails is a check of its own, with its own fingerprint. */
export function assertionsHold(records: RunRecords): readonly OracleVerdict[] {
  const { assertions = [], assertionGaps = [], allowedAssertions = [] } = records;
  if (assertions.length + assertionGaps.length === 0) return [];
  const failed = Map.groupBy(assertions.filter(isFailedAssertion), ({ message }) => message);
  const messages = [...failed.keys()].toSorted();
  const violations = messages
    .filter((message) => !allowedAssertions.includes(message))
    .map((message) => violation(message, failed.get(message) ?? []));
  if (violations.length > 0) return violations;
  const reached = new Set(assertions.flatMap(({ result, message }) => (result === 'declared' ? [] : message)));
  const [gap] = assertionGaps;
  if (gap !== undefined) return [doubt(`assertion-${gap.code}`, gapSentence(gap))];
  // A catalog of assertions that need not be reached has arrived, and expects nothing more.
  if (reached.size === 0 && assertions.some(({ mustHit }) => mustHit))
    return [
      untested('assertions', 'no assertion was checked: the nodes declared some, but reached none', 'noAssertion'),
    ];
  const except = messages.length === 0 ? '' : `, except those that are allowed to: ${quoted(messages)}`;
  return [held('assertions', `The nodes reached ${counted(reached.size, 'assertion')}. None failed${except}.`)];
}

/** The messages of the assertions that some run should make true, and of those that were true. */
export function assertionGoals(
  assertions: readonly SeenAssertion[],
): Readonly<{ wanted: readonly string[]; met: readonly string[] }> {
  const goals = assertions.filter(({ mustHit }) => mustHit);
  const met = goals.filter(({ kind, result }) => (kind === 'sometimes' ? result === 'true' : result !== 'declared'));
  const messagesOf = (some: typeof goals): readonly string[] => [...new Set(some.map(({ message }) => message))];
  return { wanted: messagesOf(goals), met: messagesOf(met) };
}

export function isFailedAssertion({ kind, result }: SeenAssertion): boolean {
  return kind === 'unreachable' ? result !== 'declared' : kind === 'always' && result === 'false';
}

function doubt(code: string, reason: string): OracleVerdict {
  return { checker: 'assertions', verdict: { kind: 'unknown', code, reasons: [reason] } };
}

function gapSentence({ node, code, text }: AssertionGap): string {
  return {
    unclear: `${node} reported a record that is torn or has an unknown form, and may be a failed assertion: ${text}`,
    lost: `a record of ${node} was lost, and may be a failed assertion: it could not be written, or was erased before it was read`,
    'other-library': `the assertions of ${node} go to its /usr/lib/libvoidstar.so, which cannot be replaced here; remove that file, or use --environment sim`,
    'no-variables': `the assertions of ${node} go nowhere, because its process ${text} has lost ANTITHESIS_SDK_LOCAL_OUTPUT; pass the variable on, which "su -" and "env -i" do not, or use --environment sim`,
  }[code];
}

/** The code of the verdict on an assertion that has failed. */
export const assertionFails = 'Failed assertion';

function violation(message: string, failures: readonly SeenAssertion[]): OracleVerdict {
  const { kind, place = '', details = '' } = failures[0] ?? {};
  const nodes = [...new Set(failures.map(({ node }) => node))].join(', ');
  const sentence = [
    `${quoted([message])} was ${kind === 'unreachable' ? 'reached' : 'false'} on ${nodes}`,
    place === '' ? '' : `, at ${place}`,
    details === '' ? '' : `, with ${details}`,
  ].join('');
  // Fingerprints ignore what is in double quotes and in parentheses.
  return violated(`assertion [${message.replaceAll(/["()]/g, '')}]`, assertionFails, `${sentence}.`);
}

function quoted(messages: readonly string[]): string {
  return messages.map((message) => `"${message}"`).join(', ');
}
