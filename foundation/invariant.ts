/** A programming error: an assumption of the code does not hold. It is never caught and repaired. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation';
  readonly code = 'INVARIANT_VIOLATION';
  readonly details: Readonly<Record<string, unknown>>;

  constructor(fact: string, details: Readonly<Record<string, unknown>>) {
    super(`does not hold: ${fact} ${JSON.stringify(details)}`);
    this.details = details;
  }
}

let areInvariantsOn = true;

/**
 * Switches every `invariant` of this process on or off. Only the simulator switches them off, for broken protocols, so
 * that oracles find the violation and not the node's own assertions.
 */
export function setInvariants(on: boolean): void {
  areInvariantsOn = on;
}

/**
 * Throws an `InvariantViolation` unless `condition` holds. `fact` states the condition, `details` has the values.
 * @throws InvariantViolation
 */
export function invariant(
  condition: boolean,
  fact: string,
  details: Readonly<Record<string, unknown>> = {},
): asserts condition {
  if (!condition && areInvariantsOn) throw new InvariantViolation(fact, details);
}

/** Makes a `switch` over a union exhaustive: a new kind does not compile until it is handled. @throws InvariantViolation */
export function assertNever(value: never): never {
  throw new InvariantViolation('every kind is handled', { value });
}
