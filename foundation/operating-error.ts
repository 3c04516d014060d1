/**
 * An operating error: a problem outside of the program, or an impossible request. `code` is stable, so callers can match on it.
 * `message` says what failed, where, and what to do. The cause is chained, not repeated.
 */
export class OperatingError extends Error {
  override readonly name = 'OperatingError';
  readonly code: string;
  /** The trouble of the machine that has caused it, from `spoilers`. Absent: none was shown. */
  declare spoiledBy?: string | undefined;
  /** Whether a node has ended by itself during its first start, which may be a bug of the system (default: false). */
  declare hasNodeEnded?: boolean;

  constructor(code: string, message: string, options?: OperatingOptions) {
    super(message, options);
    this.code = code;
    if (options?.spoiledBy !== undefined) this.spoiledBy = options.spoiledBy;
  }
}

type OperatingOptions = ErrorOptions & Pick<OperatingError, 'spoiledBy'>;

/** Wrong usage or an impossible scenario: one line for the user, exit status 254. */
export class UsageError extends OperatingError {
  constructor(message: string, options?: OperatingOptions) {
    super('USAGE', message, options);
  }
}

/** Somebody else has taken a node away, for example with its host, or a node had to be stopped because it loops. The run is `unknown`. */
export class NodeLost extends OperatingError {
  constructor(message: string) {
    super('NODE_LOST', message);
  }
}

/** A signal from outside the test has ended a process of a simulation. That says nothing about the tested system. */
export class WorkerLost extends OperatingError {
  readonly signal: string;

  constructor(worker: string, signal: string) {
    super('WORKER_LOST', `${worker} was killed by ${signal}.`);
    this.signal = signal;
  }
}

/** No source has the version that a run asks for. Another try would not help. */
export class VersionUnavailable extends UsageError {}

/**
 * This machine has no route to containers, or lacks something else that a container has. It is no `OperatingError`, so that it ends the whole command and not one run. The command
 * then starts again in a container.
 */
export class NoRoute extends Error {
  override readonly name = 'NoRoute';
  readonly code: string = 'CONTAINERS_NOT_REACHABLE';
  /** The message without the remedy. */
  readonly fact: string;

  constructor(
    fact: string,
    remedy = 'Use the command "ballotproof", or run this program in a container of the same engine',
  ) {
    super(`${fact}. ${remedy}.`);
    this.fact = fact;
  }
}
