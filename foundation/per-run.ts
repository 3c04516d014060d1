type Values = Map<() => unknown, unknown>;

/** The supervisor and its inner controller are two bundles, each with a copy of this module. */
const shared = Symbol.for('ballotproof.per-run');

/**
 * State of a module that ends with a simulated run. A supervisor serves many runs, so its modules keep no other state. The result gives the
 * value of the current run, which `make` makes at the first call. In any other process the value lasts.
 */
export function perRun<Value>(make: () => Value): () => Value {
  const values = valuesOfRun();
  return () => {
    if (!values.has(make)) values.set(make, make());
    return values.get(make) as Value;
  };
}

/** Drops all values of `perRun`. */
export function forgetRun(): void {
  valuesOfRun().clear();
}

function valuesOfRun(): Values {
  const globals = globalThis as { [shared]?: Values };
  globals[shared] ??= new Map();
  return globals[shared];
}
