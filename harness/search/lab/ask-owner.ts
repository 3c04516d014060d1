import type { RunPlan } from '#harness/plan';
import type { AskedPaths } from '#interfaces';

/** Set for the commands of a worker. Its owner is the command on the user's machine. */
export const workerVariable = 'BALLOTPROOF_WORKER';

/**
 * `turn`: may another run begin? `taken`: has it copied the runs that the messages so far name?
 * `memory`: what has the whole hunt learned, as JSON? `copies`: how many copies of the user's files has this worker got? `outdated`: has a run that began after so
 * many copies missed a file? Then the worker has it now. `refused`: it has, but the owner does not know its plan.
 */
export type Question =
  | Readonly<{ about: 'turn' | 'taken' | 'copies' | 'memory' }>
  | Readonly<{ about: 'outdated'; copies: number; paths: AskedPaths; plan: RunPlan }>;

export type QuestionMessage = Readonly<{ kind: 'question'; id: number; question: Question }>;
export type AnswerMessage = Readonly<{ id: number; answer: boolean | number | string }>;

const waiting = new Map<number, (answer: AnswerMessage['answer']) => void>();
let asked = 0;

export function isWorker(): boolean {
  return process.env[workerVariable] !== undefined;
}

/** Asks through the parent process. Null: `signal` has aborted. A worker does not outlive its owner. */
export function askOwner(question: Question, signal?: AbortSignal): Promise<AnswerMessage['answer'] | null> {
  if (asked === 0) process.on('message', ({ id, answer }: AnswerMessage) => waiting.get(id)?.(answer));
  const id = asked++;
  return new Promise((resolve) => {
    const end = (answer: AnswerMessage['answer'] | null): void => {
      waiting.delete(id);
      signal?.removeEventListener('abort', giveUp);
      resolve(answer);
    };
    const giveUp = (): void => end(null);
    if (signal?.aborted === true) return giveUp();
    signal?.addEventListener('abort', giveUp);
    waiting.set(id, end);
    process.send?.({ kind: 'question', id, question } satisfies QuestionMessage);
  });
}
