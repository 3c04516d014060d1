import type { AnyArguments, Arguments } from '#simulator/tracer';
import { ERRNO } from '#simulator/tracer/constants';
import type { Thread } from '../processes/thread.ts';

/** Handles the call at which a thread stands. It answers the call, or lets the thread wait. If it does neither, the kernel runs the call. */
export type Handler<Args = AnyArguments> = (thread: Thread, args: Args) => void;

/** Handlers by the name of their call. A key may list several names. */
export type Handlers = Readonly<Record<string, Handler>>;

/** Gives each handler the type of the arguments that `tracer/call-arguments.ts` declares for its calls. */
export function handlers<Key extends string>(table: { [Calls in Key]: Handler<Arguments<Calls>> }): Handlers {
  return table as object as Handlers;
}

export const runInKernel = (): void => undefined;

export function answering(result: number): Handler<unknown> {
  return (thread) => thread.answer(result);
}

/** Answers with an error because `what` is not simulated. It is named later if the program fails. */
export function answerMissing(thread: Thread, what: string, error: keyof typeof ERRNO): void {
  thread.world.gaps.noteMissing(thread, what, error);
  if (error === 'EPERM') thread.host.needs.add('privilege');
  thread.answer(-ERRNO[error]);
}
