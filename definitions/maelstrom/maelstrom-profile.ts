import { type Op, type Operation, pairOps, stableLatencies } from '#checker';
import { traitsOf } from '#harness/plan';
import type { AuditFinding, SystemAudit, SystemProfile } from '#interfaces';
import type { DefinedRunPlan } from '../tested-definition.ts';
import { availabilityVerdict } from './availability.ts';
import { maelstromSettings } from './maelstrom-settings.ts';
import { nodeCommand, programOf } from './node-program.ts';
import { type MessageCounts, storedTraffic } from './traffic.ts';

const quantiles = [0, 0.5, 0.95, 0.99, 1];
/** With fewer attempts, each `cas` of a correct node may have met another value. */
const attemptsMin = 20;

/** The profile of a definition, with the rules, the figures and the command of Maelstrom. */
export function maelstromProfile(plan: DefinedRunPlan, defined: SystemProfile): SystemProfile {
  const { typed, source, set } = plan.system;
  const { args, availability } = maelstromSettings(set);
  const { isVirtual } = traitsOf(plan.environment);
  return {
    ...defined,
    nodeCommand: () => nodeCommand(programOf(source), args, '.'),
    ...(typed !== undefined && {
      command: {
        name: ['maelstrom', 'test'],
        given: [
          ['workload', plan.workload],
          ['bin', programOf(source)],
          ...typed,
          ['environment', isVirtual ? null : plan.environment],
          ['seed', plan.seed],
          ...(args.length === 0 ? [] : ['--', ...args]).map((word) => ['', word] as const),
        ],
      },
    }),
    // Its nodes may have no state, no quorums and no traffic.
    keepsState: false,
    waives: ['each-kind', 'traffic', 'busy-links', 'progress', 'rich-history'],
    audit: async (files, record) => {
      // Maelstrom does not search logs, and many nodes print a stack for each refused request.
      const audit = await defined.audit(
        files.map((file) => ({ ...file, log: null })),
        record,
      );
      const operations = pairOps(record.ops);
      const counts = record.directory === undefined ? null : storedTraffic(record.directory);
      const latencies = ['broadcast', 'g-set'].includes(plan.workload) ? stableLatencies(operations) : [];
      return {
        ...audit,
        ...figures(counts, operations.length, { latencies, isVirtual }),
        verdicts: availability === 0 ? [] : [availabilityVerdict(record.ops, operations, availability)],
        findings: [...unservedRequests(operations, record.ops), ...hintFor(operations, counts?.hint ?? null)],
        notJudged: [],
      };
    },
  };
}

/** As in Maelstrom, each kind of operation has to succeed once. */
function unservedRequests(operations: readonly Operation[], ops: readonly Op[]): readonly AuditFinding[] {
  const codeOf = ({ completeIndex }: Operation): string | undefined => ops[completeIndex ?? -1]?.replyCode;
  return [...Map.groupBy(operations, ({ f }) => f)].flatMap(([f, all]): AuditFinding[] => {
    const failed = all.filter(({ type }) => type !== 'ok');
    const malformed = failed.filter((one) => codeOf(one) === 'malformed');
    const isChance =
      f === 'cas' && all.length < attemptsMin && failed.every((one) => ['20', '22'].includes(codeOf(one) ?? ''));
    const last = malformed.at(-1) ?? failed.at(-1);
    const cause = `${last?.node} gave: ${last?.error ?? 'no response'}`;
    if (failed.length === all.length && !isChance)
      return [
        {
          row: 'a kind of operation never succeeded',
          verdict: 'unknown',
          sentence: `no ${f} succeeded in ${all.length} attempts; ${cause}`,
        },
      ];
    if (malformed.length === 0) return [];
    return [
      {
        row: 'malformed replies',
        verdict: 'valid',
        sentence: `${malformed.length} of ${all.length} replies were not understood; ${cause}`,
      },
    ];
  });
}

function hintFor(operations: readonly Operation[], hint: string | null): readonly AuditFinding[] {
  const hasTimeout = operations.some(({ error }) => error === 'timeout');
  return hasTimeout && hint !== null ? [{ row: 'a reason for timeouts', verdict: 'valid', sentence: hint }] : [];
}

/** `latencies`: ascending. */
function figures(
  counts: MessageCounts | null,
  operations: number,
  { latencies, isVirtual }: Readonly<{ latencies: readonly number[]; isVirtual: boolean }>,
): Partial<SystemAudit> {
  if (counts === null) return {};
  const { clients, servers } = counts;
  const all = {
    sent: clients.sent + servers.sent,
    received: clients.received + servers.received,
    dropped: clients.dropped + servers.dropped,
  };
  const groups = Object.entries({ all, clients, servers }).map(
    ([name, group]) => [name, { ...group, perOperation: operations === 0 ? 0 : group.sent / operations }] as const,
  );
  const stable = quantiles.flatMap((quantile) => {
    const ms = latencies[Math.min(latencies.length - 1, Math.floor(quantile * latencies.length))];
    return ms === undefined ? [] : [[quantile, ms] as const];
  });
  const label = (quantile: number): string => ({ 0: 'min', 0.5: 'median', 1: 'max' })[quantile] ?? `p${quantile * 100}`;
  return {
    table: {
      heading: 'Messages',
      rows: [
        ['', 'sent', 'received', 'dropped by partitions', 'per operation'],
        ...groups.map(([name, one]) => [
          name,
          one.sent,
          one.received,
          one.dropped,
          Number(one.perOperation.toFixed(2)),
        ]),
      ],
      notes: [
        ...(stable.length === 0
          ? []
          : [`Stable latencies: ${stable.map(([quantile, ms]) => `${label(quantile)} ${ms} ms`).join(', ')}.`]),
        ...(isVirtual ? ['For a diagram, use "replay --messages" on the files of this run.'] : []),
      ],
    },
    facts: {
      messages: Object.fromEntries(groups),
      ...(stable.length > 0 && { stableLatenciesMs: Object.fromEntries(stable) }),
    },
  };
}
