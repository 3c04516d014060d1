import { type Offset, type Op, offsetAfter, pollAnswer } from '#checker';
import { isObject } from '#foundation';
import { finalPolls } from './generator/final-polls.ts';
import { sendAndPoll } from './generator/send-and-poll.ts';
import { checkLogs, log, logPlantingsWithout } from './log.ts';
import type { Workload } from './workload.ts';

const { kept: _kept, earlyCheck: _earlyCheck, atLeastOnce: _atLeastOnce, ...shared } = log;

/** The workload `log` with the rules of Maelstrom. */
export const kafka: Workload = {
  ...shared,
  name: 'kafka',
  // Two of five operations are sends.
  generator: ({ append }) =>
    sendAndPoll({ inUse: append.keysInUse, opsEach: Math.ceil(2.5 * append.appendsPerKey), hasCommits: true }),
  ending: finalPolls({ patienceMs: 10_000, asksEachNode: false }),
  check: (ops, limits) => checkLogs(asMaelstromSees(ops), limits),
  checker: 'log',
  // It does not hold a first poll to its offset, which the skip of the self-test needs.
  plantings: logPlantingsWithout(['commit-regression', 'unsent-commit', 'skipped']),
};

/**
 * Maelstrom does not check committed offsets, and compares a poll only with the previous one of its client. So the other polls lose their
 * offset, and reads of commits count as failed.
 */
function asMaelstromSees(ops: readonly Op[]): readonly Op[] {
  const positions = new Map<string, Offset | null>();
  return ops.map((op) => {
    const { f, type, process, key, value } = op;
    if (f.startsWith('commit')) return type === 'invoke' ? op : { ...op, type: 'fail' };
    if (f !== 'poll') return op;
    const place = `${process} ${key}`;
    const answer = type === 'ok' ? pollAnswer(value) : null;
    if (answer !== null && answer.messages.length > 0) positions.set(place, offsetAfter(answer));
    if (type !== 'invoke' || !isObject(value)) return op;
    return value['from'] === positions.get(place) && value['final'] !== true
      ? op
      : { ...op, value: { ...value, from: null } };
  });
}
