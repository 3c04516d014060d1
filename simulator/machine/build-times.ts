/** The programs that decide by the times of files whether to build. Shells do so with `-nt`. */
const comparesTimes = /^(?:[bg]?make|ninja|cargo|(?:a|ba|da)?sh|test|\[|find)$/;

/** Each real millisecond since 1970 becomes a nanosecond, so all times fit into this span before the start date. */
const spanSeconds = 3600;

/**
 * Shows build tools which file of a project is newer, so that they do not start an outdated program. Other programs see the start date,
 * because the real times differ between checkouts. Pure.
 */
export class BuildTimes {
  /** The real times in milliseconds that were shown, by path. */
  readonly shown: Map<string, number> = new Map();

  /**
   * The seconds after the start date, and the nanoseconds, that a `program` sees. `stored`: what a repeated run has shown; undefined: the
   * run is new.
   */
  timeOf(
    program: string,
    { path, realMs }: Readonly<{ path: string; realMs: number }>,
    stored: Readonly<Record<string, number>> | undefined,
  ): readonly [number, number] {
    const ms = stored === undefined ? Math.max(0, Math.floor(realMs)) : stored[path];
    if (ms === undefined || !comparesTimes.test(program)) return [0, 0];
    this.shown.set(path, ms);
    return [Math.floor(ms / 1e9) - spanSeconds, ms % 1e9];
  }
}
