import { defaultProtocolOptions, encodeCommand, paxosRules, rulesWith, type Value } from '#cluster-node';
import { type MessageFate, SimCluster } from '#cluster-node/simulator';
import { seededRng } from '#foundation';
import {
  commandsPerTurn,
  type Experiment,
  linkDelaysOf,
  type Outcome,
  outcomeOf,
  type Timings,
  type Turns,
  turnsOf,
} from './experiment.ts';

/** The times of a message and of a sync within one machine, as in `run --environment sim`. */
export const machine = { delayMinMs: 0.1, delayMaxMs: 1, syncMinMs: 0.1, syncMaxMs: 1.5 } as const;

/** `fastShare`: the share of the turns of each measure that began in a fast round. */
export type SimulatedOutcome = Outcome & Readonly<{ fastShare: Readonly<Record<keyof Outcome, number>> }>;

type SimulatedTimings = Timings & Readonly<{ fastShare: number }>;

const settleMs = 3_000;
const turnMsMax = 10_000;

/**
 * Runs the real replicas in virtual time. Only messages and syncs take time there: processors and bandwidth have no limit.
 * @throws Error if a command is not answered, or the leader changes
 */
export function simulatedOutcome(experiment: Experiment, turnsMin: number): SimulatedOutcome {
  // small turns are cheap to simulate
  const latency = simulate(
    experiment,
    turnsOf(experiment, { turnsMin: 4 * turnsMin, commands: commandsPerTurn.latency }),
  );
  const throughput = simulate(experiment, turnsOf(experiment, { turnsMin, commands: commandsPerTurn.throughput }));
  return {
    ...outcomeOf({ latency, throughput }),
    fastShare: { latencyMs: latency.fastShare, perSecond: throughput.fastShare },
  };
}

function simulate(experiment: Experiment, turns: Turns): SimulatedTimings {
  const open = new Set<Value>();
  const waitedMs: number[] = [];
  let turnStartMs = 0;
  let fastTurns = 0;
  const cluster: SimCluster = new SimCluster(
    {
      quorums: experiment.system,
      reads: 'log',
      onBrokenPick: 'stop',
      rules: rulesWith(paxosRules, { ...defaultProtocolOptions, firstLeader: 'first-node' }),
      network: { ...machine, straggling: 0, lost: 0, duplicated: 0 },
      disk: machine,
      seed: 1,
      oracles: false,
      fateOf: orderedLinks(experiment, () => cluster.nowMs),
    },
    {
      ignoresInternals: true,
      observe: (event, { nowMs }) => {
        if (event.kind !== 'answered' || event.outcome.kind !== 'ok') return;
        if (open.delete(event.value)) waitedMs.push(nowMs - turnStartMs);
      },
    },
  );
  cluster.start();
  cluster.run(settleMs);
  const startMs = cluster.nowMs;
  for (const [turn, homes] of turns.entries()) {
    turnStartMs = cluster.nowMs;
    if (cluster.node(0).status?.isFast === true) fastTurns += 1;
    for (const [command, home] of homes.entries()) {
      const operation = { f: 'write', key: `k${command}`, value: turn } as const;
      const value = encodeCommand({ client: `c${command}`, sequence: turn + 1, acknowledged: turn + 1, operation });
      open.add(value);
      cluster.submit(home, value);
    }
    cluster.run(turnStartMs + turnMsMax, () => open.size === 0);
    if (open.size > 0) throw new Error(`a simulated command was not answered: ${JSON.stringify(experiment)}`);
  }
  if (cluster.node(0).status?.leads !== true)
    throw new Error(`the simulated leader changed: ${JSON.stringify(experiment)}`);
  return { waitedMs, totalMs: cluster.nowMs - startMs, fastShare: fastTurns / turns.length };
}

/**
 * Makes each link behave like a TCP connection: its messages stay in order, and those that are sent together arrive together. Otherwise
 * the commands of a single node would collide with each other.
 */
function orderedLinks(experiment: Experiment, nowMs: () => number): (from: number, to: number) => MessageFate | null {
  const rng = seededRng(1);
  const links = linkDelaysOf(experiment).map((row) => row.map((delayMs) => ({ delayMs, sentAtMs: -1, untilMs: 0 })));
  return (from, to) => {
    const link = links[from]?.[to];
    if (link === undefined) return null;
    if (link.sentAtMs !== nowMs()) {
      const localMs = machine.delayMinMs + rng.fraction() * (machine.delayMaxMs - machine.delayMinMs);
      link.sentAtMs = nowMs();
      link.untilMs = Math.max(link.untilMs + 0.001, nowMs() + link.delayMs + localMs);
    }
    return { kind: 'hold', untilMs: link.untilMs };
  };
}
