import { resolve } from 'node:path';
import { errorLine, inTurns, isObject } from '#foundation';
import { podVariable } from '#harness/plan';
import type { ImageSource, System } from '#interfaces';
import type { RemoteCommand } from '../remote-command.ts';
import { ClusterImages } from './cluster-images.ts';
import { JobPod } from './job-pod.ts';
import { type ClusterAccess, placeOptions } from './kubectl.ts';
import { LeasedJob, waitingPod } from './leased-job.ts';
import { OwnedPods } from './owned-pods.ts';
import { ReceivedRuns } from './received-runs.ts';
import { refused } from './refused.ts';
import { openNamespace } from './rights.ts';
import { secretVariables } from './secret-variables.ts';
import { sentFiles } from './sent-files.ts';

export type ClusterRequest = Omit<RemoteCommand, 'interrupts' | 'send'> &
  Readonly<{
    place: ClusterAccess;
    system: System;
    /** Images that the command may need beside those of `system`. */
    otherImages: readonly ImageSource[];
    store: string;
    stop: AbortSignal;
    abandon: AbortSignal;
    say(line: string): void;
    /** Receives the directory of each failing run, when it is here. */
    onFailure(directory: string): void;
    addToIndex(directory: string): void;
    /** Receives a result of the command, when its files are here. */
    send(message: unknown): Promise<void>;
  }>;

/** The most nodes of a definition. A hunt or a certificate may try other sizes than the first. */
const nodesMax = 31;

/** Runs a command in a pod, as the controller of nodes in other pods, and copies its store here. Returns its exit status. @throws OperatingError */
export async function runInCluster(request: ClusterRequest): Promise<number> {
  const { place, system, args, stop, abandon, say, write } = request;
  const store = resolve(request.store);
  const kubectl = await openNamespace(place, say);
  const images = await ClusterImages.open({ ...place, store, say, signal: stop });
  const { image, imagePullPolicy } = await images.offer('ballotproof');
  await images.offerAll(system);
  const spec = waitingPod({ image, imagePullPolicy }, { resources: { requests: { cpu: '250m', memory: '256Mi' } } });
  await using job = await LeasedJob.create(kubectl, { spec, count: 1, architecture: images.architecture, say });
  const sources = [...(system.possibleImages?.() ?? []), ...request.otherImages];
  const pods = new OwnedPods({
    job,
    images,
    sources,
    nodesMax: Math.max(nodesMax, system.nodes.length),
    say,
    signal: stop,
  });
  const [running] = await pods.running(([first]) => [first]);
  using pod = new JobPod(kubectl, running?.name ?? '');
  await pod.send(sentFiles(args, store));
  const received = new ReceivedRuns(store);
  const alone = inTurns(1);
  const keep = (run: string): Promise<void> =>
    alone(() => pod.fetch(received, [run])).then(
      () => request.onFailure(resolve(store, run)),
      (error: unknown) => say(errorLine(error)),
    );
  const results: unknown[] = [];
  const send: RemoteCommand['send'] = (message, reply) => {
    if (isObject(message) && message['kind'] === 'pod-call') void pods.answer(message, keep).then(reply);
    else results.push(message);
  };
  const variables = { ...secretVariables(system), [podVariable]: JSON.stringify(placeOptions(place)) };
  try {
    const status = await pod.run({ args, interrupts: [stop, abandon], write, send }, variables);
    await alone(() => pod.fetch(received, null));
    for (const result of results) await request.send(checkedResult(result, received));
    return status;
  } finally {
    pod[Symbol.dispose]();
    await alone(async () => received.list(request.addToIndex));
  }
}

/** A night opens and removes the folders that results name. @throws OperatingError POD_REFUSED */
function checkedResult(result: unknown, received: ReceivedRuns): unknown {
  const { kind, results } = isObject(result) ? result : {};
  if (kind === 'run' && isObject(results)) {
    const directory = resolve(received.store, received.entryOf(String(results['directory'])));
    return { kind, results: { ...results, directory } };
  }
  if (kind === 'system' || kind === 'error' || kind === 'empty-hunt') return result;
  throw refused('a result that no controller sends');
}
