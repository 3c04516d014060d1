import { isRound, type JournalRecord, roundWords, settingOf } from '#cluster-node';
import type { DurableMemory } from './durable-memory.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/**
 * Checks that a node's promises and votes never regress, even across restarts: no promise below an earlier one, no vote
 * below a promise, no second vote in one round of an instance, and a restarted node remembers all of them. protocol.md 2.1.
 *
 * @param memory the disk content before `record`
 * @param names the node names, by index
 * @throws OracleViolation when the durable `record` of `node` is a regression from `memory`
 */
export function judgeRegression(
  node: string,
  record: JournalRecord,
  memory: DurableMemory,
  names: readonly string[],
): void {
  const objection = objectionTo(record, memory, names);
  if (objection === null) return;
  const [words, stored] = typeof objection === 'string' ? [objection] : objection;
  throw new OracleViolation('regression', words, node, stored);
}

function objectionTo(
  record: JournalRecord,
  memory: DurableMemory,
  names: readonly string[],
): string | readonly [words: string, stored: string] | null {
  switch (record.kind) {
    case 'began':
      return memory.hasBegun(record.round) ? `begins ${roundWords(record.round, names)}, for the second time` : null;
    case 'promise':
      if (record.round > memory.promised) return null;
      return `promises ${roundWords(record.round, names)}, after ${roundWords(memory.promised, names)}`;
    case 'promise-instance': {
      const { instance, round } = record;
      if (memory.isForgotten(instance) || round >= memory.promisedIn(instance)) return null;
      return `promises ${roundWords(round, names)}, for instance ${instance}, after ${roundWords(memory.promisedIn(instance), names)}`;
    }
    case 'vote':
      return memory.isForgotten(record.instance) ? null : objectionToVote(record, memory, names);
    case 'start':
      if (record.promised !== memory.promised) {
        const [is, was] = [record, memory].map(({ promised }) => roundWords(promised, names));
        const words = `restarts with the promise of ${is}, but had promised ${was}`;
        if (isRound(record.promised) && settingOf(record.promised) > 0) return words;
        return [words, `node starts again with the promise of ${is}, and had promised ${was}`];
      }
      if (record.votes >= memory.votedInstances) return null;
      return [
        `restarts with the votes of ${record.votes} instances, but had voted in ${memory.votedInstances}`,
        'node starts again with the votes of # instances and had voted in #',
      ];
    case 'snapshot':
    case 'chosen':
      return null;
  }
}

function objectionToVote(
  { instance, round, value }: Extract<JournalRecord, { kind: 'vote' }>,
  memory: DurableMemory,
  names: readonly string[],
): string | null {
  for (const vote of memory.votesIn(instance)) {
    if (vote.round !== round) continue;
    const again = vote.value === value ? 'again' : `after ${valueText(vote.value)}`;
    return `votes for ${valueText(value)} in instance ${instance}, in ${roundWords(round, names)}, ${again}`;
  }
  const promised = memory.promisedIn(instance);
  return round >= promised
    ? null
    : `votes for ${valueText(value)} in instance ${instance}, in ${roundWords(round, names)}, after ${roundWords(promised, names)}`;
}
