import { createRequire, syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';
import { MS } from '../linux.ts';
import { isOfDefinition } from '../system-calls/files.ts';
import { InnerController } from './inner-controller.ts';
import { callInPool, InnerFile, jobsOfFunction } from './inner-files.ts';
import { InnerSocket, type SocketOptions } from './inner-socket.ts';
import { InnerTimer } from './timer-lists.ts';

type Act = (...values: readonly unknown[]) => void;
type Replacement = (controller: InnerController, ...values: never[]) => unknown;

const load = createRequire(import.meta.url);

/** By module, the functions that would reach the real machine or wait in real time. Null: all of them. Those that we replace are served. */
const refused: Readonly<Record<string, readonly string[] | null>> = {
  child_process: ['spawn', 'spawnSync', 'exec', 'execSync', 'execFile', 'execFileSync', 'fork'],
  crypto: ['randomInt', 'randomUUID', 'randomFill', 'randomFillSync'],
  dgram: ['createSocket'],
  fs: ['createReadStream', 'createWriteStream', 'watch', 'open', 'readFile', 'writeFile'],
  'fs/promises': null,
  net: ['createConnection', 'createServer'],
  'timers/promises': null,
  tls: ['connect'],
};

/** Gives Node's functions a second form, which they take while the code of an inner controller runs. Call it once, before that code is loaded. */
export function replaceBuiltins(): void {
  for (const [module, names] of Object.entries(refused)) {
    const exports = load(`node:${module}`);
    for (const name of names ?? Object.keys(exports).filter((key) => typeof exports[key] === 'function'))
      replace(exports, name, (controller) => controller.refuse(`${name} of node:${module}`));
  }
  for (const name of ['fetch', 'clearImmediate']) replace(globalThis, name, (controller) => controller.refuse(name));
  replaceTimers();
  replaceClocks();
  replaceFiles();
  replace(load('node:net'), 'connect', (controller, options: SocketOptions) => new InnerSocket(controller, options));
  replace(load('node:crypto'), 'randomBytes', ({ world }, size: number) => world.clients.randomBytes(size));
  syncBuiltinESMExports();
  process.on('unhandledRejection', InnerController.onRejection);
}

function replaceTimers(): void {
  for (const [name, repeats] of Object.entries({ setTimeout: false, setInterval: true }))
    replace(
      globalThis,
      name,
      ({ loop }, act: Act, ms: number, ...values: readonly unknown[]) =>
        new InnerTimer(loop.timers, () => act(...values), ms, repeats),
    );
  for (const name of ['clearTimeout', 'clearInterval'])
    replace(globalThis, name, (_, timer: InnerTimer | undefined) => void timer?.close());
  replace(globalThis, 'setImmediate', ({ loop }, act: Act) => void loop.immediates.push(act));
  replace(AbortSignal, 'timeout', ({ loop }, ms: number) => {
    const ending = new AbortController();
    const end = (): void => ending.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    new InnerTimer(loop.timers, end, ms).unref();
    return ending.signal;
  });
  const promises = load('node:timers/promises');
  replace(
    promises,
    'setImmediate',
    ({ loop }, value: unknown) => new Promise((done) => loop.immediates.push(() => done(value))),
  );
  replace(promises, 'setTimeout', (controller, ms: number, value: unknown, options: unknown) => {
    if (options !== undefined) controller.refuse('the options of setTimeout');
    return new Promise((done) => new InnerTimer(controller.loop.timers, () => done(value), ms));
  });
}

function replaceClocks(): void {
  replace(performance, 'now', ({ world }) => world.agenda.nowNs / MS);
  replace(process.hrtime, 'bigint', ({ world }) => BigInt(world.clients.clock.monotonicNs));
  replace(Date, 'now', ({ world }) => world.request.epochSeconds * 1000 + Math.floor(world.agenda.nowNs / MS));
  globalThis.Date = new Proxy(Date, {
    construct: (target, values, made) => Reflect.construct(target, values.length === 0 ? [Date.now()] : values, made),
  });
}

function replaceFiles(): void {
  const [fs, promises] = [load('node:fs'), load('node:fs/promises')];
  for (const name of Object.keys(jobsOfFunction))
    replace(promises, name, (controller, ...values: readonly unknown[]) => callInPool(controller, name, values));
  replace(promises, 'open', (controller, path: string, flags: string) => InnerFile.open(controller, path, flags));
  const { readFileSync } = fs;
  replace(fs, 'readFileSync', ({ world }, path: unknown, options: unknown) => {
    if (typeof path === 'string' && isOfDefinition(resolve(path))) world.clients.noteInput(resolve(path));
    return readFileSync(path, options);
  });
}

function replace(owner: object, name: string, replacement: Replacement): void {
  const usual = Reflect.get(owner, name) as Act;
  Reflect.set(owner, name, (...values: never[]) => {
    const controller = InnerController.current;
    return controller === null ? usual.apply(owner, values) : replacement(controller, ...values);
  });
}
