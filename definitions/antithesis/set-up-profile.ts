import { isFailedAssertion, type Op, type SeenAssertion } from '#checker';
import type { GivenOption, HarnessRecord, Property, SystemProfile } from '#interfaces';
import type { AuditedPlan } from '../audit/audit-defined.ts';
import { commandOf, commandsWorkload } from './commands-workload.ts';
import { setUpFindings } from './set-up-findings.ts';

/** The profile of a set-up, from that of its definition. */
export function setUpProfile({ system, nodes }: AuditedPlan, defined: SystemProfile): SystemProfile {
  const { source, allowedAssertions = [] } = system;
  const { receipts: _receipts, ...profile } = defined;
  return {
    ...profile,
    // Its test commands are neither reads nor writes. They may outlast all faults, or ask for a time without any.
    waives: ['operations', 'whole-schedule', 'each-kind', 'traffic', 'progress'],
    isOnlySimulated: true,
    keepsScripts: false,
    options: [
      ['antithesis', source],
      ['services', nodes.join(',')],
      ...allowedAssertions.map((property): GivenOption => ['allow', property]),
    ],
    customWorkloads: async () => ({ commands: commandsWorkload(allowedAssertions) }),
    audit: async (files, record) => {
      const audit = await defined.audit(files, record);
      const all = properties(record, allowedAssertions);
      const rows = all.map(({ result, kind, name }) => [result, kind, name]);
      return {
        ...audit,
        findings: [...audit.findings, ...setUpFindings(record, nodes)],
        evidence: [...audit.evidence, targetSentence(nodes, record)],
        table: { heading: 'Properties', rows: [['result', 'kind', 'property'], ...rows] },
        notJudged: [],
        facts: { ...audit.facts, properties: all },
      };
    },
  };
}

function targetSentence(nodes: readonly string[], { setUp }: HarnessRecord): string {
  const holders = [...new Set(setUp?.commands.map(({ service }) => service))];
  const spared = holders.filter((name) => !nodes.includes(name));
  const hit = holders.filter((name) => nodes.includes(name));
  return [
    `The targets of faults were ${nodes.join(', ')}.`,
    ...(setUp?.withoutCommands === undefined
      ? []
      : ['The set-up has no test commands, so only assertions and crashes count.']),
    ...(spared.length === 0 ? [] : [`Spared, with test commands: ${spared.join(', ')}.`]),
    ...(hit.length === 0 ? [] : [`Not spared, although with test commands: ${hit.join(', ')}.`]),
  ].join(' ');
}

/** The commands and the assertions of a run, each with its result. `allowed`: the names of those that may fail. */
function properties({ ops, setUp, assertions = [] }: HarnessRecord, allowed: readonly string[]): readonly Property[] {
  const starts = Map.groupBy(
    ops.filter(({ process }) => process !== 'nemesis'),
    commandOf,
  );
  const names = new Set([
    ...(setUp?.commands ?? []).map(({ template, name }) => `${template}/${name}`),
    ...starts.keys(),
  ]);
  const byMessage = Map.groupBy(assertions, ({ message }) => message);
  const all: readonly Property[] = [
    ...[...names].toSorted().map((name) => ({ kind: 'command', name, result: ofCommand(starts.get(name) ?? []) })),
    ...[...byMessage.keys()].toSorted().map((name) => {
      const seen = byMessage.get(name) ?? [];
      return { kind: kindOf(seen[0] as SeenAssertion), name, result: ofAssertion(seen) };
    }),
  ];
  return all.map((one) =>
    one.result === 'failed' && allowed.includes(one.name) ? { ...one, result: 'failed, but allowed' } : one,
  );
}

function kindOf({ kind, mustHit }: SeenAssertion): string {
  return kind === 'always' && !mustHit ? 'always or unreachable' : kind;
}

function ofCommand(ops: readonly Op[]): Property['result'] {
  if (ops.some(({ type }) => type === 'fail')) return 'failed';
  return ops.some(({ type }) => type === 'ok') ? 'passed' : 'never reached';
}

/** An assertion that need not be reached passes unless it fails. A `sometimes` is reached when it is true. */
function ofAssertion(seen: readonly SeenAssertion[]): Property['result'] {
  if (seen.some(isFailedAssertion)) return 'failed';
  const isMet = ({ kind, result, mustHit }: SeenAssertion): boolean =>
    kind === 'sometimes' ? result === 'true' : result !== 'declared' || !mustHit;
  return seen.some(isMet) ? 'passed' : 'never reached';
}
