import { fileURLToPath } from 'node:url';
import { Piscina } from 'piscina';
import { moduleUrl } from '#foundation';
import type {
  ControlResult,
  DirectedResult,
  MutantTask,
  runControl,
  runDirected,
  runShrink,
  runSwarm,
  ShrunkSize,
  SwarmResult,
} from './mutant-task.ts';

type Tasks = {
  runDirected: typeof runDirected;
  runSwarm: typeof runSwarm;
  runControl: typeof runControl;
  runShrink: typeof runShrink;
};

/** A pool of threads that try mutants. Each thread runs one task at a time. */
export class MutantThreads implements AsyncDisposable {
  readonly #pool: Piscina;
  readonly #signal: AbortSignal;

  /** Aborting `signal` ends all running tasks. */
  constructor(threads: number, signal: AbortSignal) {
    this.#signal = signal;
    this.#pool = new Piscina({
      filename: fileURLToPath(moduleUrl('cluster-node/simulator/mutants/mutant-task.ts')),
      minThreads: threads,
      maxThreads: threads,
    });
    // The pool reports an error if the result of an aborted task was already on its way. All other errors reject their task.
    this.#pool.on('error', () => undefined);
  }

  directed(mutant: string): Promise<DirectedResult> {
    return this.#run('runDirected', { kind: 'directed', mutant });
  }

  swarm(task: Omit<Extract<MutantTask, { kind: 'swarm' }>, 'kind'>): Promise<SwarmResult> {
    return this.#run('runSwarm', { kind: 'swarm', ...task });
  }

  control(mutant: string, seeds: number): Promise<ControlResult> {
    return this.#run('runControl', { kind: 'control', mutant, seeds });
  }

  /** `seed`: the random scenario that caught the mutant. null: the directed one. */
  shrink(mutant: string, seed: number | null): Promise<ShrunkSize> {
    return this.#run('runShrink', { kind: 'shrink', mutant, seed });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#pool.destroy();
  }

  async #run<Result>(name: keyof Tasks, task: MutantTask): Promise<Result> {
    const result: Result = await this.#pool.run(task, { name, signal: this.#signal });
    return result;
  }
}
