import { HistoryError } from './history-error.ts';
import type { Op } from './op.ts';
import type { Operation } from './operation.ts';

/**
 * Pairs the lines of each process into operations, in invocation order. Only the order of the lines counts as time.
 * Nemesis lines are skipped; an operation still open at the end becomes `info`.
 * @throws HistoryError HISTORY_UNPAIRED if a process does not alternate between invocations and completions
 */
export function pairOps(ops: readonly Op[]): readonly Operation[] {
  const operations: Operation[] = [];
  const processes = new Map<number, Turn>();
  for (const op of ops) {
    if (op.process === 'nemesis') continue;
    const turn = processes.get(op.process) ?? { kind: 'idle', after: null };
    if (op.type === 'invoke') {
      if (turn.kind === 'busy') throw unpaired(op, `is still busy with the op that it invoked at ${turn.invoke.index}`);
      if (turn.kind === 'retired') throw unpaired(op, `ended in info at ${turn.at}, so it cannot be used again`);
      processes.set(op.process, { kind: 'busy', invoke: op, place: operations.length });
      operations.push(paired(op, null));
    } else {
      if (turn.kind === 'retired') throw unpaired(op, `already completed at ${turn.at}`);
      if (turn.kind === 'idle') {
        throw unpaired(op, turn.after === null ? 'has not invoked anything' : `already completed at ${turn.after}`);
      }
      const { invoke } = turn;
      if (op.f !== invoke.f || op.key !== invoke.key) {
        throw unpaired(op, `invoked ${named(invoke)} at ${invoke.index}, and completes ${named(op)}`);
      }
      operations[turn.place] = paired(invoke, op);
      processes.set(
        op.process,
        op.type === 'info' ? { kind: 'retired', at: op.index } : { kind: 'idle', after: op.index },
      );
    }
  }
  return operations;
}

type Turn =
  | Readonly<{ kind: 'idle'; after: number | null }>
  | Readonly<{ kind: 'busy'; invoke: Op; place: number }>
  | Readonly<{ kind: 'retired'; at: number }>;

function paired(invoke: Op, completion: Op | null): Operation {
  return {
    process: Number(invoke.process),
    f: invoke.f,
    key: invoke.key ?? null,
    input: invoke.value,
    output: completion?.type === 'ok' ? completion.value : undefined,
    type: completion === null || completion.type === 'invoke' ? 'info' : completion.type,
    invokeIndex: invoke.index,
    completeIndex: completion?.index ?? null,
    invokeNs: invoke.timeNs,
    completeNs: completion?.timeNs ?? null,
    node: invoke.node ?? completion?.node ?? null,
    ...(completion?.answeredBy !== undefined && { answeredBy: completion.answeredBy }),
    error: completion?.error ?? null,
    final: invoke.final ?? false,
  };
}

function unpaired(op: Op, fact: string): HistoryError {
  return new HistoryError('HISTORY_UNPAIRED', `op ${op.index} (${op.type} ${op.f}): process ${op.process} ${fact}`, {
    line: op.index + 1,
  });
}

function named(op: Op): string {
  return op.key === undefined ? op.f : `${op.f} of key ${JSON.stringify(op.key)}`;
}
