/**
 * Something that a history leaves open, such as the meaning of a field. The table holds one reading. The history is refused if
 * another reading has another verdict.
 */
export type Doubt = Readonly<{
  /** The message of the refusal: what is open, and the option that settles it. */
  question: string;
  /** The readings that may turn `valid` into `invalid`, and those that may turn `invalid` into `valid`. */
  ifValid: readonly Reading[];
  ifInvalid: readonly Reading[];
  /**
   * `outcomes`: the table has `info` for operations that may be `fail`. `values`: values are missing, which matters to most models.
   * `keys`: some operations have no key, which matters if each key is checked alone. `unread`: a function never has a result, and an unknown
   * field is ignored, which matters only to a user's model. `fields`: anything else.
   */
  about: 'outcomes' | 'values' | 'keys' | 'unread' | 'fields';
}>;

/** A change to a table. All columns have one entry per row. */
export type Reading =
  /** The rows whose `group` is in `groups` ended in `type`. */
  | Readonly<{ kind: 'outcome'; group: Uint8Array; groups: readonly number[]; type: 'fail' | 'info' }>
  | Readonly<{ kind: 'key'; key: Int32Array; count: number }>
  | Readonly<{ kind: 'order'; times: EventTimes }>
  /** A reading that cannot be tried, so it may have any verdict. */
  | Readonly<{ kind: 'untried' }>;

/** The times of invocations and completions, in any unit; NaN if an event has none. */
export type EventTimes = Readonly<{ callNs: Float64Array; retNs: Float64Array }>;

export const untried: readonly Reading[] = [{ kind: 'untried' }];
