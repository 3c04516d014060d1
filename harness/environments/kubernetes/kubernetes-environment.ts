import { NoRoute, UsageError } from '#foundation';
import type { Capabilities, Cluster, Environment, RunPlace, System } from '#interfaces';
import { supportedFaults } from '../faults/supported-faults.ts';
import { type PodApi, podVariable } from './pod-api.ts';
import { remotePodApi } from './remote-pod-api.ts';

/** Only a controller in a pod reaches the nodes of `system`. The command starts again there. */
export class OutsideOfCluster extends NoRoute {
  readonly system: System;

  constructor(system: System) {
    super('the clients of a run on Kubernetes have to be in a pod', 'Use the command "ballotproof"');
    this.system = system;
  }
}

/** Runs nodes in pods. */
export class KubernetesEnvironment implements Environment {
  readonly name = 'kubernetes';
  /** Null: this process is outside of the cluster. */
  readonly #api: PodApi | null;

  constructor(api: PodApi | null = process.env[podVariable] === undefined ? null : remotePodApi) {
    this.#api = api;
  }

  async capabilities(): Promise<Capabilities> {
    return { available: true, remedies: [], ...supportedFaults({}) };
  }

  async reach(system: System): Promise<void> {
    if (this.#api === null) throw new OutsideOfCluster(system);
  }

  async start(system: System, _place: RunPlace, _signal: AbortSignal): Promise<Cluster> {
    await this.reach(system);
    throw new UsageError(`no nodes yet: ${JSON.stringify(await this.#api?.image('ballotproof'))}`);
  }
}
