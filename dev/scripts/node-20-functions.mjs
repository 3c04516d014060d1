// Node 20 lacks these functions. dev/scripts/bundle.mjs replaces the built-in ones by them.

export function promiseWithResolvers() {
  let resolve;
  let reject;
  const promise = new Promise((onResolve, onReject) => {
    resolve = onResolve;
    reject = onReject;
  });
  return { promise, resolve, reject };
}

export function mapGroupBy(items, keyOf) {
  const groups = new Map();
  let place = 0;
  for (const item of items) {
    const key = keyOf(item, place);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
    place += 1;
  }
  return groups;
}

export function objectGroupBy(items, keyOf) {
  return Object.assign(Object.create(null), Object.fromEntries(mapGroupBy(items, keyOf)));
}

/** It has only the methods that the sources use. Of several errors it throws the last. */
class Stack {
  disposed = false;
  steps = [];

  use(resource) {
    if (resource !== null && resource !== undefined) this.defer(this.disposerOf(resource).bind(resource));
    return resource;
  }

  defer(step) {
    if (this.disposed) throw new ReferenceError('the stack is already disposed');
    this.steps.push(step);
  }
}

export class SyncStack extends Stack {
  disposerOf(resource) {
    return resource[Symbol.dispose];
  }

  dispose() {
    this.disposed = true;
    try {
      this.steps.pop()?.();
    } finally {
      if (this.steps.length > 0) this.dispose();
    }
  }

  [Symbol.dispose]() {
    this.dispose();
  }
}

export class AsyncStack extends Stack {
  disposerOf(resource) {
    return resource[Symbol.asyncDispose] ?? resource[Symbol.dispose];
  }

  async [Symbol.asyncDispose]() {
    this.disposed = true;
    try {
      await this.steps.pop()?.();
    } finally {
      if (this.steps.length > 0) await this[Symbol.asyncDispose]();
    }
  }
}
