import type { Op } from '#checker';
import type { AuditFinding, GivenOption, HarnessRecord, SystemProfile } from '#interfaces';
import type { AuditedPlan } from '../audit/audit-defined.ts';
import { commandOf, commandsWorkload } from './commands-workload.ts';
import { properties } from './properties.ts';

/** The profile of a set-up, from that of its definition. */
export function setUpProfile({ system, nodes }: AuditedPlan, defined: SystemProfile): SystemProfile {
  const { source, allowedAssertions = [] } = system;
  const { receipts: _receipts, ...profile } = defined;
  return {
    ...profile,
    hasTestCommands: true,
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
        findings: [...audit.findings, ...unfinished(record.ops)],
        evidence: [...audit.evidence, targetSentence(nodes, record)],
        table: { heading: 'Properties', rows: [['result', 'kind', 'property'], ...rows] },
        notJudged: [],
        facts: { ...audit.facts, properties: all },
      };
    },
  };
}

function targetSentence(nodes: readonly string[], { commands = [] }: HarnessRecord): string {
  const holders = [...new Set(commands.map(({ service }) => service))];
  const spared = holders.filter((name) => !nodes.includes(name));
  const hit = holders.filter((name) => nodes.includes(name));
  return [
    `The targets of faults were ${nodes.join(', ')}.`,
    ...(spared.length === 0 ? [] : [`Spared, with test commands: ${spared.join(', ')}.`]),
    ...(hit.length === 0 ? [] : [`Not spared, although with test commands: ${hit.join(', ')}.`]),
  ].join(' ');
}

/** Drivers may run forever. A command that prepares or checks the run has to end. */
function unfinished(ops: readonly Op[]): readonly AuditFinding[] {
  return ops
    .filter(
      ({ process, type, f }) => process !== 'nemesis' && type === 'info' && /^(first|eventually|finally)_/.test(f),
    )
    .map((op) => ({
      row: 'a test command did not end',
      verdict: 'unknown',
      sentence: `${commandOf(op)} did not end by itself: ${op.error}`,
    }));
}
