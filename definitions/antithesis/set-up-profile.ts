import type { GivenOption, HarnessRecord, SystemProfile } from '#interfaces';
import type { AuditedPlan } from '../audit/audit-defined.ts';
import { commandsWorkload } from './commands-workload.ts';
import { properties } from './properties.ts';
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
    ...(spared.length === 0 ? [] : [`Spared, with test commands: ${spared.join(', ')}.`]),
    ...(hit.length === 0 ? [] : [`Not spared, although with test commands: ${hit.join(', ')}.`]),
  ].join(' ');
}
