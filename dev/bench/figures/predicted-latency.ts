import { invariant } from '#foundation';
import { nodeNames } from '#quorums';
import { priceOf, usualCircumstances } from '#quorums/report';
import { type Experiment, linkDelaysOf } from './experiment.ts';
import { machine } from './simulated-outcome.ts';

/**
 * Combines the numbers of `quorum check --latency`: the mean latency of each path, and the probability that two proposals collide. They
 * count only messages, and know nothing of commands that lose their instance or of a leader that falls back to classic rounds.
 */
export function predictedLatencyMs(experiment: Experiment): number {
  const { system, conflicting } = experiment;
  const localMs = (machine.delayMinMs + machine.delayMaxMs) / 2;
  const ms = linkDelaysOf(experiment).map((row, from) =>
    row.map((delayMs, to) => (from === to ? 0 : delayMs + localMs)),
  );
  const delays = { nodes: nodeNames(system), ms, leader: null, clients: null };
  const { paths, collisionProbability } = priceOf(system, { ...usualCircumstances, delays });
  const meanMs = (path: keyof typeof paths): number => {
    const latency = paths[path]?.latency ?? null;
    invariant(latency !== null, 'a path of the system has a latency', { path });
    return latency.meanMs;
  };
  const recovered = conflicting * (collisionProbability ?? 0);
  return system.fast === null
    ? meanMs('classic')
    : (1 - recovered) * meanMs('fast') + recovered * meanMs('collisionRecovery');
}
