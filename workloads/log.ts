import {
  checkInWorker,
  type Delivery,
  type HistoryVerdict,
  logPlantings,
  ModelError,
  type Op,
  pollAnswer,
} from '#checker';
import { finalPolls, unfinishedPolls } from './generator/final-polls.ts';
import { sendAndPoll } from './generator/send-and-poll.ts';
import { read, update, updateAndReturn } from './operation-rules.ts';
import { refusedAnswers } from './own-check.ts';
import type { HistoryLimits, Workload } from './workload.ts';

const rules = { patienceMs: 20_000, asksEachNode: true };
const opsEach = 200;

const exactlyOnce: Workload = {
  name: 'log',
  description: 'ordered logs with offsets, from which consumers poll every message',
  operations: { send: updateAndReturn, poll: read, commit: update, committed: read },
  upkeep: ['commit'],
  contentsOf: (answer) => pollAnswer(answer)?.messages.map(([, value]) => value),
  generator: ({ hasCommits = true }) => sendAndPoll({ inUse: 3, opsEach, hasCommits }),
  hasReads: true,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: (keys) => keys.map((key) => ({ f: 'poll', key, value: { from: 0 } })),
  // A later commit would hide that one was forgotten.
  kept: {
    kind: 'retired',
    rewrite: (key, number) => ({ key, value: opsEach + number }),
    staysVisible: true,
    needsFinalRead: true,
  },
  ending: finalPolls(rules),
  check: (ops, limits) => checkToTheEnd(ops, { delivery: 'exactly-once', ...limits }),
  earlyCheck: { model: 'log', delivery: 'exactly-once' },
  plantings: logPlantingsWithout([]),
  writeOf: (value) => ({ f: 'send', key: 'cut', value }),
};

/** Clients send messages, poll them by offset, and commit offsets. Each poll names its offset, so a client needs no state. */
export const log: Workload = {
  ...exactlyOnce,
  atLeastOnce: {
    check: (ops, limits) => checkToTheEnd(ops, { delivery: 'at-least-once', ...limits }),
    earlyCheck: { model: 'log', delivery: 'at-least-once' },
    plantings: logPlantingsWithout(['duplicate']),
  },
};

/** The verdict of the model `log`; `unknown` if it refuses the answers of the clients. */
export function checkLogs(
  ops: readonly Op[],
  options: HistoryLimits & Readonly<{ delivery?: Delivery }>,
): Promise<HistoryVerdict> {
  return checkInWorker(ops, { model: 'log', ...options }).catch((error: unknown) => {
    if (!(error instanceof ModelError)) throw error;
    return refusedAnswers('log', error.message);
  });
}

/** A planted violation for each anomaly, except those with these codes. */
export function logPlantingsWithout(codes: readonly string[]): Workload['plantings'] {
  return Object.fromEntries(
    logPlantings.flatMap(({ code, name, plant }) => (codes.includes(code) ? [] : [[name, plant]])),
  );
}

/** The model is content if any poll has returned a message, but a fault may have lost it since. */
async function checkToTheEnd(ops: readonly Op[], options: Parameters<typeof checkLogs>[1]): Promise<HistoryVerdict> {
  const verdict = await checkLogs(ops, options);
  const reason = verdict.kind === 'valid' ? unfinishedPolls(ops, rules) : null;
  return reason === null ? verdict : { kind: 'unknown', model: verdict.model, reasons: [reason] };
}
