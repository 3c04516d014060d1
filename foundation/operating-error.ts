/**
 * An operating error: a problem outside of the program, or an impossible request. `code` is stable, so callers can match on it.
 * `message` says what failed, where, and what to do. The cause is chained, not repeated.
 */
export class OperatingError extends Error {
  override readonly name = 'OperatingError';
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Wrong usage or an impossible scenario: one line for the user, exit status 254. */
export class UsageError extends OperatingError {
  constructor(message: string, options?: ErrorOptions) {
    super('USAGE', message, options);
  }
}
