import { type AnyArguments, placeOf, syscall } from '#simulator/tracer';
import { REGISTER } from '#simulator/tracer/architecture';
import { Descriptor } from './descriptor.ts';
import type { Process } from './process.ts';
import { Thread } from './thread.ts';

/** `values`: all arguments of the call, in their order. Descriptors and addresses are those of the supervisor. */
export type AsyncRequest = Readonly<{
  call: number;
  values: readonly number[];
  onEnd: (result: number | null) => void;
}>;

/**
 * A call that the kernel makes for a program in the background. The supervisor makes it instead. It takes turns like a thread, and goes through
 * the same handlers, so it meets the same disk and the same faults. `onEnd` gets null if the process ends first.
 */
export class AsyncCall extends Thread {
  readonly #request: AsyncRequest;
  readonly #cancel = (): void => this.#finish(null);

  static start(owner: Process, request: AsyncRequest): void {
    new AsyncCall(owner, request).wake();
  }

  private constructor(owner: Process, request: AsyncRequest) {
    super(process.pid, owner);
    this.#request = request;
    this.registers.setWord(REGISTER.call, request.call);
    this.registers.setArguments(request.values);
    this.hasNewCall = true;
    owner.cleanUps.add(this.#cancel);
    owner.host.asyncCalls.add(this);
  }

  override answer(result: number): void {
    this.result = result;
    this.isCallDone = true;
  }

  override execute(changes: AnyArguments = {}, call: number = this.#request.call): number {
    const values = [...this.#request.values];
    for (const [name, value] of Object.entries(changes)) values[placeOf(call, name).index] = value;
    this.answer(syscall(call, ...values));
    return this.result;
  }

  override copyOf(descriptor: number): number {
    return descriptor;
  }

  override inspect(descriptor: number): Descriptor | null {
    return descriptor < 0 ? null : new Descriptor(descriptor);
  }

  /** In place of the step that would return to the program. */
  complete(): true {
    this.#finish(this.isCallDone ? this.result : this.execute());
    this.host.costs.noteResult(this);
    return true;
  }

  #finish(result: number | null): void {
    this.process.cleanUps.delete(this.#cancel);
    this.host.asyncCalls.delete(this);
    this.end();
    this.#request.onEnd(result);
  }
}
