import { assertNever } from '#foundation';
import type { JournalRecord } from './records.ts';
import type { Roles } from './roles.ts';
import type { Round } from './round.ts';
import type { Rules } from './rules.ts';
import { asValue } from './value.ts';

/** Restores the state from one record of the journal. protocol.md 2.2 and 4.1. */
export function restoreRecord(record: JournalRecord, roles: Roles, rules: Rules): void {
  const { acceptor, coordinator, execution, leadership, learner, reads } = roles;
  switch (record.kind) {
    case 'start':
      return reads.beginIncarnation(record.incarnation);
    case 'chosen':
      learner.learn(record.instance, asValue(record.value));
      return;
    case 'snapshot':
      return execution.restore(record);
    case 'began':
      coordinator.restoreBegan(rules.rememberedRound(record.round as Round));
      break;
    case 'promise':
      acceptor.restorePromise(record.round as Round);
      break;
    case 'promise-instance':
      acceptor.restoreInstancePromise(record.instance, record.round as Round);
      break;
    case 'vote':
      acceptor.restoreVote(record.instance, { round: record.round as Round, value: asValue(record.value) });
      learner.see(record.instance);
      break;
    default:
      return assertNever(record);
  }
  // the next round of this node must be higher than all rounds in which it took part before the restart
  leadership.see(rules.rememberedRound(record.round as Round));
}
