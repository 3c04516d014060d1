import type { Operation } from '../history/operation.ts';

/** The fields of an operation that are passed to a model. */
export type Attempt = Pick<Operation, 'process' | 'f' | 'key' | 'input' | 'output' | 'type' | 'invokeIndex'>;

/**
 * A sequential specification: how the object behaves with a single client. All functions are pure. `step` must accept every
 * state that it can return, because the search also tries orders that never happened. A state is an object, so that null can mean
 * "not legal". Inputs and outputs are JSON: two operations with equal inputs and outputs are the same action.
 */
export interface Model<State extends object, Input, Output> {
  readonly name: string;
  readonly initial: State;
  /** Two states with the same key are the same state. */
  key(state: State): string;
  /** The operation as input and output of `step`. @throws ModelError if the model does not have this operation */
  parse(operation: Attempt): Readonly<{ input: Input; output: Output | undefined }>;
  /** The name of the part that the operation belongs to. Parts are independent, so each is checked alone. Default: the key. */
  partition?(input: Input): string;
  /** The state after the operation; null if it is not legal in `state`. If `output` is undefined, any answer is legal. */
  step(state: State, input: Input, output: Output | undefined): State | null;
  /** True if the operation never changes the state. Such operations add no cost to the search. */
  observes?(input: Input): boolean;
  /** True if a failed operation counts, for example a cas that found another value. */
  hearsFailure?(operation: Attempt): boolean;
  /**
   * The state that an operation needs and the state that it leaves. With it, an explanation can begin in the middle of a history. A
   * model has an `outline` for all of its operations, in agreement with `step`, or for none.
   */
  outline?(input: Input, output: Output | undefined): Outline<State>;
  /** The operation in words, without its subject: `read 3`. */
  describe(input: Input, output: Output | undefined): string;
}

/** `needs`: the only state in which the operation is legal (absent: all). `leaves`: the state after it (absent: unchanged). */
export type Outline<State> = Readonly<{ needs?: State; leaves?: State }>;

/** A model with any type of states and operations. */
export type AnyModel = Model<object, unknown, unknown>;

/** The model does not exist or is incomplete, or it does not fit the history, for example because of an unknown `f`. */
export class ModelError extends Error {
  override readonly name: string = 'ModelError';
  readonly code: 'MODEL_REFUSES_OPERATION' | 'NOT_A_TRANSACTION' | 'DUPLICATE_WRITE' | 'UNKNOWN_CONSISTENCY_MODEL' =
    'MODEL_REFUSES_OPERATION';
}

/** The end of a sentence about a history that the bundled models cannot check. */
export const ownModelAdvice =
  'write your own (defineModel) and pass its file: --model ./my-model.mjs; see "Your own model" in docs/histories.md';

/** The error for an operation that `model` does not have. `expected` describes the operations that it has. */
export function refused(model: string, operation: Attempt, expected: string): ModelError {
  const { f, input, output, invokeIndex } = operation;
  return new ModelError(
    `op ${invokeIndex}: the ${model} model expects ${expected}; found ${f} with input ${JSON.stringify(input) ?? 'none'}` +
      ` and output ${JSON.stringify(output) ?? 'none'}`,
  );
}
