import type { Op } from '#checker';
import type { AuditFinding, WindowFault } from '#interfaces';
import type { Violation } from '../../failure/violation.ts';
import type { RunFacts } from '../../judge/run-facts.ts';
import { factsOfAGoodRun, goodWindow } from '../../judge/testing/facts-of-a-good-run.ts';
import type { RunPlan } from '../../plan/run-plan.ts';
import type { EvidenceSources } from '../evidence-of-run.ts';

/** A fault is written as `kill` or `kill@db`. `struck` took effect, `idle` did not, and `muted` were left out. */
export type MadeRun = Partial<
  Readonly<
    Record<'struck' | 'idle' | 'muted' | 'proved', readonly string[]> & {
      findings: readonly Omit<AuditFinding, 'row'>[];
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
  const ops = faults.map((fault, window) => {
    const value = { phase: 'inject', window, fault, target: null };
    return { process: 'nemesis', type: 'info', f: fault.kind, value, timeNs: window } as Op;
  });
  const nodes = ['api', 'db'];
  const schedule = muted.map((text) => ({ plan: { on: 'nodes', fault: faultOf(text) }, isMuted: true }));
  const roles = nodes.map((name) => ({ name, nodes: [name], servesClients: name === 'api' }));
  const all = [...findings, ...violations.map(({ sentence }) => ({ verdict: 'invalid' as const, sentence }))];
  const judgement = {
    findings: all.map((one) => ({ row: '', exitStatus: 0, ...one })),
    proved: [...proved, ...faults.slice(0, struck.length).map((fault) => `fault:${nameOf(fault)}`)],
    plan: { nodes, schedule, ...(hasRoles === true && { roles }) } as unknown as RunPlan,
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
