import type { Judgement } from '#harness/judge';
import { isCrash } from '#harness/judge';

type Judged = Pick<Judgement, 'verdict' | 'findings' | 'facts'> &
  Readonly<{ plan: Pick<Judgement['plan'], 'workload' | 'consistency'> }>;

const noReport = 'No node reports a crash, a failed assertion or damaged data.';
const sameData = 'Nodes that have applied the same changes hold the same data.';

/** The promise behind each check, by its name in the summary. */
const promises: Readonly<Record<string, string>> = {
  linearizability:
    'Each operation takes effect at one moment between its request and its response (linearizability). So it sees every write that was acknowledged before it began.',
  set: 'Every acknowledged element stays in the set, and the set has no element that nobody added.',
  queue: 'Every acknowledged message is delivered, as often and in the order that the queue promises.',
  log: 'Every acknowledged message stays at its offset. Readers get the messages in order and skip none, and a committed offset never goes back.',
  lock: 'At most one client holds the lock at a time, and its tokens only grow.',
  counter: 'A read counts every acknowledged addition exactly once.',
  bank: 'Every read sees all accounts at one moment, so their total never changes.',
  sessions: 'A client never sees an older value than it has seen or written before.',
  watch:
    'A subscriber gets every change once and in order. It is told that it has all changes up to a revision only after it has got them.',
  ranges:
    'Each change has its own revision, in the order of real time. A read is the snapshot of its revision, and a refused transaction has no effect.',
  leases: 'A key stays until its lease is revoked, or its time has passed since the last renewal. Then it goes.',
  eventually: 'After all faults have ended, the command under `eventually` in the definition finds no violation.',
  'unique-ids': 'No identifier is issued twice.',
  'one leader a term': 'At most one node leads in each term.',
  'replica hashes': sameData,
  'local reads': sameData,
  'idle replicas': sameData,
  revisions: 'An operation never gets a lower revision than one that ended before it began.',
};

/** What a correct system would have done in a run, in words. */
export function expectation({ verdict, findings, facts, plan }: Judged): string {
  if (verdict !== 'invalid') return 'The system keeps its promises, and the run can show that.';
  const checker = facts.verdicts.find((one) => one.verdict.kind === 'invalid')?.checker;
  if (checker === 'transactions')
    return `The results of the transactions are possible under ${plan.consistency ?? 'the isolation level that the system promises'}.`;
  if (checker !== undefined) {
    const names = checker === 'workloads' ? plan.workload.split(',') : [checker];
    const known = names.flatMap((name) => promises[name === 'register' ? 'linearizability' : name] ?? []);
    return known.length === names.length ? known.join(' ') : `The check "${checker}" finds no violation.`;
  }
  if (facts.alarms.length > 0) return noReport;
  if (facts.unexpectedExits.some((exit) => isCrash(exit, facts)))
    return 'No node ends by itself, and a node starts again after a fault.';
  return findings.some(({ lines }) => lines !== undefined)
    ? noReport
    : 'The cluster serves clients when enough of its nodes are up and connected.';
}
