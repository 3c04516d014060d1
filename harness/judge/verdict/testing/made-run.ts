import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { AuditFinding, WindowFault } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { Violation } from '../../failure/violation.ts';
import type { RunFacts } from '../../run-facts.ts';
import { factsOfAGoodRun, goodWindow } from '../../testing/facts-of-a-good-run.ts';
import type { EvidenceSources } from '../evidence-of-run.ts';

/**
 * A fault is written as `kill` or `kill@db`. `struck` took effect, `idle` did not, and `muted` were left out.
 * The run ended before the steps of `late`, which were muted too.
 */
export type MadeRun = Partial<
  Readonly<
    Record<'struck' | 'idle' | 'muted' | 'late' | 'proved', readonly string[]> & {
      findings: readonly (Omit<AuditFinding, 'row'> & Partial<AuditFinding>)[];
      violations: readonly Violation[];
      facts: Partial<RunFacts>;
      hasRoles: boolean;
    }
  >
>;

/** The sources of the evidence of a run on the nodes `api` and `db`, for tests that change one thing at a time. */
export function madeRun(made: MadeRun): EvidenceSources {
  const { struck = [], idle = [], muted = [], proved = [], findings = [], violations = [], facts, hasRoles } = made;
  const faults = [...struck, ...idle].map(faultOf);
  const windows = faults.map((fault, at) =>
    goodWindow({ number: at + 1, names: [nameOf(fault)], outcome: at < struck.length ? 'effective' : 'idle' }),
  );
  const reached = [...faults, ...muted.map(faultOf)];
  const ops = reached.map((fault, window) => {
    const event = { phase: 'inject', window, fault, target: null };
    const own =
      window < faults.length ? { f: fault.kind, value: event } : { f: 'muted', value: { phase: 'muted', event } };
    return { process: 'nemesis', type: 'info', ...own, timeNs: window } as Op;
  });
  const nodes = ['api', 'db'];
  const schedule = [...reached, ...(made.late ?? []).map(faultOf)].map((fault, at) => ({
    plan: { on: 'nodes', fault, target: null },
    isMuted: at >= faults.length,
  }));
  const roles = nodes.map((name) => ({ name, nodes: [name], servesClients: name === 'api' }));
  const all = [...findings, ...violations.map(({ sentence }) => ({ verdict: 'invalid' as const, sentence }))];
  const judgement = {
    findings: all.map((one) => ({ row: '', exitStatus: 0, ...one })),
    proved: [...proved, ...faults.slice(0, struck.length).map((fault) => `fault:${nameOf(fault)}`)],
    plan: {
      ...equalNodes(nodes),
      schedule: { kind: 'windows', steps: schedule },
      ...(hasRoles === true && { roles }),
    } as unknown as RunPlan,
    facts: factsOfAGoodRun({ windows, ...facts }),
  };
  return { judgement, violations, ops };
}

function faultOf(text: string): WindowFault {
  const [name = '', node = 'api'] = text.split('@');
  const isBundled = ['kill', 'pause', 'power'].includes(name);
  return { ...(isBundled ? { kind: name } : { kind: 'action', name }), nodes: [node] } as WindowFault;
}

function nameOf(fault: WindowFault): string {
  return 'name' in fault ? fault.name : fault.kind;
}
