import { OperatingError, UsageError } from '#foundation';
import { podVariable } from '#harness/plan';
import type { PodApi, PodCall, PodReply } from './pod-api.ts';

/** Longer than the user's machine waits for an image or a pod. */
const answerTimeoutMs = 60 * 60_000;
let lastId = 0;

/** The `PodApi` of a controller in its pod. */
export const remotePodApi: PodApi = {
  image: (source) => call('image', source),
  create: (wishes) => call('create', wishes),
  remove: (names) => call('remove', names),
  refusedCapabilities: (names) => call('refusedCapabilities', names),
};

/** In the pod of a controller, has a failing run copied to the user's machine, because the pod may be lost before its end. */
export async function keepFailingRun(directory: string): Promise<void> {
  // If this copy fails, the one at the end may succeed.
  if (process.env[podVariable] !== undefined) await call('keep', directory).catch(() => null);
}

function call<Result>(method: PodCall['method'], argument: unknown): Promise<Result> {
  const id = ++lastId;
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const take = ({ id: answered, result, error }: PodReply): void => {
    if (answered !== id) return;
    if (error === undefined) resolve(result as Result);
    else reject(error.code === 'USAGE' ? new UsageError(error.message) : new OperatingError(error.code, error.message));
  };
  const giveUp = (): void =>
    reject(new OperatingError('KUBERNETES_FAILED', 'the machine that started the command does not answer.'));
  const timer = setTimeout(giveUp, answerTimeoutMs);
  process.on('message', take);
  process.send?.({ kind: 'pod-call', id, method, argument } satisfies PodCall);
  return promise.finally(() => {
    clearTimeout(timer);
    process.off('message', take);
  });
}
