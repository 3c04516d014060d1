import { resolve } from 'node:path';
import type { System } from '#interfaces';
import { type PodCall, podVariable } from '../environments/kubernetes/pod-api.ts';
import type { RemoteCommand } from '../environments/remote-command.ts';
import { ClusterImages } from './cluster-images.ts';
import { JobPod } from './job-pod.ts';
import { type ClusterPlace, placeOptions } from './kubectl.ts';
import { LeasedJob, waitingPod } from './leased-job.ts';
import { OwnedPods } from './owned-pods.ts';
import { openNamespace } from './rights.ts';
import { sentFiles } from './sent-files.ts';

export type ClusterRequest = Omit<RemoteCommand, 'interrupts' | 'send'> &
  Readonly<{
    place: ClusterPlace;
    system: System;
    store: string;
    stop: AbortSignal;
    abandon: AbortSignal;
    say(line: string): void;
    /** Receives a result of the command, when its files are here. */
    send(message: unknown): Promise<void>;
  }>;

/** Runs a command in a pod, as the controller of nodes in other pods, and copies its store here. Returns its exit status. @throws OperatingError */
export async function runInCluster(request: ClusterRequest): Promise<number> {
  const { place, system, args, stop, abandon, say, write } = request;
  const store = resolve(request.store);
  const kubectl = await openNamespace(place, say);
  const images = await ClusterImages.open({ ...place, store, say, signal: stop });
  const { image, imagePullPolicy } = await images.offer('ballotproof');
  await images.offerAll(system);
  const spec = waitingPod({ image, imagePullPolicy }, { resources: { requests: { cpu: '250m', memory: '256Mi' } } });
  await using job = await LeasedJob.create(kubectl, { spec, count: 1, architecture: images.architecture });
  const pods = new OwnedPods({ job, images, say, signal: stop });
  const [running] = await pods.running(([first]) => [first]);
  using pod = new JobPod(kubectl, running?.name ?? '');
  await pod.send(sentFiles(args, store));
  const results: unknown[] = [];
  const send: RemoteCommand['send'] = (message, reply) => {
    if ((message as PodCall).kind === 'pod-call') void pods.answer(message as PodCall).then(reply);
    else results.push(message);
  };
  const variables = { ...system.secrets, [podVariable]: JSON.stringify(placeOptions(place)) };
  const status = await pod.run({ args, interrupts: [stop, abandon], write, send }, variables);
  await pod.fetch(store, store);
  for (const result of results) await request.send(result);
  return status;
}
