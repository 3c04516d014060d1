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

/** Only with the methods that the sources use. In Node 20, `Symbol.dispose` exists, but these classes do not. */
class Stack {
  disposed = false;
  #ends = [];

  use(resource) {
    if (resource !== null && resource !== undefined)
      this.defer(() => (resource[Symbol.asyncDispose] ?? resource[Symbol.dispose]).call(resource));
    return resource;
  }

  defer(end) {
    this.#ends.push(end);
  }

  takeEnds() {
    this.disposed = true;
    return this.#ends.splice(0).reverse();
  }
}

export class SyncStack extends Stack {
  dispose() {
    for (const end of this.takeEnds()) end();
  }

  [Symbol.dispose]() {
    this.dispose();
  }
}

export class AsyncStack extends Stack {
  async [Symbol.asyncDispose]() {
    for (const end of this.takeEnds()) await end();
  }
}
