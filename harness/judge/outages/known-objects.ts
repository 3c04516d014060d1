import { isDeepStrictEqual } from 'node:util';
import type { Op } from '#checker';
import type { Workload } from '#workloads';
import { isTaking } from '#workloads';

/** `value`: that of a register; undefined: it is not known. `elements`: a queue has at least this number. */
type KnownObject = { value: unknown; elements: number; open: number; begun: number };

/** `number`: its place among the changes of the object. `isFirst`: no other change was open when it began. */
type Change = Readonly<{ object: KnownObject; number: number; isFirst: boolean; isDue: boolean; isTaking: boolean }>;

/** Follows the registers and queues of the bundled workloads, to tell when their data cannot be the reason for a failure. */
export class KnownObjects {
  readonly #objects = new Map<string, KnownObject>();
  readonly #changes = new Map<Op, Change>();

  begin(part: Workload, invoke: Op): void {
    const { f, key = '', value } = invoke;
    const isRegister = typeof part.check !== 'function' && part.check.model === 'register';
    if (part.isCustom === true || !(isRegister ? f !== 'read' : part.kept?.kind === 'queued')) return;
    const name = `${part.name}/${key}`;
    const object = this.#objects.get(name) ?? { value: undefined, elements: 0, open: 0, begun: 0 };
    this.#objects.set(name, object);
    const takes = isTaking(part, f);
    const isMatch = f === 'cas' && Array.isArray(value) && isDeepStrictEqual(value[0], object.value);
    const isDue = takes ? object.elements > 0 : isMatch;
    this.#changes.set(invoke, { object, number: ++object.begun, isFirst: object.open++ === 0, isDue, isTaking: takes });
  }

  /** Returns whether the operation had to succeed: a `cas` that expects the value of its register, or a `dequeue` of a queue with elements. */
  end(invoke: Op, { type }: Op): boolean {
    const change = this.#changes.get(invoke);
    if (change === undefined) return false;
    this.#changes.delete(invoke);
    const { object, number, isFirst, isDue } = change;
    const { f, value } = invoke;
    const isAlone = isFirst && object.begun === number;
    object.open -= 1;
    if (type === 'fail') return isAlone && isDue;
    const written: unknown = f === 'cas' && Array.isArray(value) ? value[1] : value;
    object.value = type === 'ok' && isAlone ? written : undefined;
    // One operation may take many elements, also that of an enqueue which has not ended yet.
    object.elements = change.isTaking ? 0 : object.elements + Number(type === 'ok' && isAlone);
    return false;
  }
}
