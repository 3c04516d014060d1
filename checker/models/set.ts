import { defineModel } from './define-model.ts';
import { isScalar, type Scalar } from './json.ts';
import { type Attempt, type Model, refused } from './model.ts';

/** An operation on one element of a set, or a read of all elements. */
export type SetInput = Readonly<{ f: 'add' | 'remove' | 'contains'; element: Scalar }> | Readonly<{ f: 'read' }>;

/**
 * The response: whether the set changed (`add`, `remove`), whether it has the element (`contains`), or all elements
 * (`read`).
 */
export type SetOutput = boolean | readonly Scalar[];

/** The elements as sorted JSON texts. */
export type SetState = Readonly<{ elements: readonly string[] }>;

/** An initially empty set. The response of an `add` or `remove` is checked only if it is a boolean. */
export const setModel: Model<SetState, SetInput, SetOutput> = defineModel<SetState, SetInput, SetOutput>({
  name: 'set',
  initial: { elements: [] },
  observes: ({ f }) => f === 'contains' || f === 'read',
  parse(operation) {
    const { input, output, type } = operation;
    const answer = type === 'ok' ? output : undefined;
    const f = named(operation);
    if (f === 'read' && answer === undefined) return { input: { f }, output: undefined };
    if (f === 'read' && Array.isArray(answer) && answer.every(isScalar)) return { input: { f }, output: answer };
    const isUnanswered = f === 'contains' && type === 'ok' && typeof answer !== 'boolean';
    if (f !== 'read' && isScalar(input) && !isUnanswered) {
      return { input: { f, element: input }, output: typeof answer === 'boolean' ? answer : undefined };
    }
    throw refused(
      'set',
      operation,
      'add or remove of a scalar, contains with true or false as response, or read with a list of scalars',
    );
  },
  describe(input, output) {
    if (input.f === 'read') return output === undefined ? 'read' : `read ${JSON.stringify(output)}`;
    return `${input.f} ${JSON.stringify(input.element)}${output === undefined ? '' : ` -> ${JSON.stringify(output)}`}`;
  },
  step(state, input, output) {
    const { elements } = state;
    if (input.f === 'read') {
      if (!Array.isArray(output)) return state;
      const read = output.map((element) => JSON.stringify(element)).toSorted();
      return read.length === elements.length && read.every((element, i) => element === elements[i]) ? state : null;
    }
    const element = JSON.stringify(input.element);
    const isThere = elements.includes(element);
    if (typeof output === 'boolean' && output !== (input.f === 'add' ? !isThere : isThere)) return null;
    if (input.f === 'contains' || isThere === (input.f === 'add')) return state;
    return {
      elements: input.f === 'add' ? [...elements, element].toSorted() : elements.filter((other) => other !== element),
    };
  },
});

function named(operation: Attempt): SetInput['f'] {
  const { f } = operation;
  if (f === 'add' || f === 'remove' || f === 'contains' || f === 'read') return f;
  throw refused('set', operation, 'add, remove, contains or read');
}
