import type { Mutant } from '#cluster-node';
import type { ControlResult, DirectedResult, ShrunkSize, SwarmResult } from './mutant-task.ts';
import { MutantThreads } from './mutant-threads.ts';

/** The trials for each mutant. */
export type MutantTrials = Readonly<{
  directed: boolean;
  /**
   * Maximum number of random scenarios: with all oracles, with the checkers of client histories alone, and for the
   * correct protocol. null: none.
   */
  swarm: Readonly<{ seeds: number; clientSeeds: number; controlSeeds: number }> | null;
  workers: number;
  signal: AbortSignal;
  /** Called for each finished mutant. */
  observe?: (tried: TriedMutant) => void;
}>;

/** Results of random scenarios: with oracles, without oracles, and with the correct protocol. */
export type SwarmTrial = Readonly<{ byEverybody: SwarmResult; byClients: SwarmResult; control: ControlResult }>;

/**
 * The results for one mutant. null: not tried. `shrunk`: the reduced size of the random scenario that caught the
 * mutant, or else of the directed one. null: none caught it.
 */
export type TriedMutant = Readonly<{
  mutant: Mutant;
  directed: DirectedResult | null;
  swarm: SwarmTrial | null;
  shrunk: ShrunkSize | null;
}>;

/** Tries all mutants in `list` on several threads. After `signal` is aborted, returns only the finished ones. */
export async function tryMutants(list: readonly Mutant[], trials: MutantTrials): Promise<readonly TriedMutant[]> {
  await using threads = new MutantThreads(trials.workers, trials.signal);
  const all = await Promise.all(
    list.map(async (mutant): Promise<TriedMutant | null> => {
      try {
        const tried = await tryMutant(mutant, trials, threads);
        trials.observe?.(tried);
        return tried;
      } catch (error) {
        if (trials.signal.aborted) return null;
        throw error;
      }
    }),
  );
  return all.filter((tried) => tried !== null);
}

async function tryMutant(mutant: Mutant, trials: MutantTrials, threads: MutantThreads): Promise<TriedMutant> {
  const { name } = mutant;
  const [directed, swarm] = await Promise.all([
    trials.directed ? threads.directed(name) : null,
    trials.swarm === null ? null : trySwarm(name, trials.swarm, threads),
  ]);
  return { mutant, directed, swarm, shrunk: await shrinkConviction(name, { directed, swarm }, threads) };
}

async function shrinkConviction(
  mutant: string,
  { directed, swarm }: Pick<TriedMutant, 'directed' | 'swarm'>,
  threads: MutantThreads,
): Promise<ShrunkSize | null> {
  const drawn = swarm?.byEverybody.conviction ?? null;
  if (drawn !== null) return threads.shrink(mutant, drawn.seed);
  return directed === null || directed.byEverybody === null ? null : threads.shrink(mutant, null);
}

async function trySwarm(
  mutant: string,
  { seeds, clientSeeds, controlSeeds }: NonNullable<MutantTrials['swarm']>,
  threads: MutantThreads,
): Promise<SwarmTrial> {
  const [byEverybody, byClients, control] = await Promise.all([
    threads.swarm({ mutant, witnesses: 'everybody', seeds }),
    threads.swarm({ mutant, witnesses: 'clients', seeds: clientSeeds }),
    threads.control(mutant, controlSeeds),
  ]);
  return { byEverybody, byClients, control };
}
