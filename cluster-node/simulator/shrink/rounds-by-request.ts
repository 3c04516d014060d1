import { type Round, roundNumber, roundOwner } from '#cluster-node';
import { nodeNames } from '#quorums';
import type { SimFault, SimScenario } from '../scenario/index.ts';
import type { ScenarioTrials } from './trials.ts';

/**
 * Starts rounds and recoveries by request, at the times at which timeouts started them. Without heartbeats and repeated
 * messages, the nodes then act only on the schedule, and the run can be played to a real cluster. If that is not
 * enough, nodes get their timeouts back after their rounds have begun.
 */
export async function roundsByRequest(trials: ScenarioTrials): Promise<boolean> {
  const { best, violation } = trials;
  const isByRequest = best.roundsBy === 'request';
  if (isByRequest && best.faults.every(({ kind }) => kind !== 'let-go')) return false;
  const { rounds, recoveries } = begunIn(trials);
  const others = best.faults.filter(({ kind }) => !asked.has(kind));
  const faults = [...others, ...rounds, ...recoveries];
  // Timeouts apply again after healing.
  const healAtMs = Math.max(best.healAtMs, violation.atMs + 100);
  const byRequest: SimScenario = { ...best, roundsBy: 'request', faults, healAtMs };
  const letGo = lettingGo(best.system, Math.max(0, ...rounds.map(({ atMs }) => atMs)) + establishedMs);
  return trials.acceptsOneOf([
    byRequest,
    { ...byRequest, healAtMs: best.healAtMs },
    ...(isByRequest ? [] : [{ ...byRequest, faults: [...others, ...rounds, ...letGo] }]),
  ]);
}

/** Requests about rounds. */
const asked: ReadonlySet<SimFault['kind']> = new Set(['begin-round', 'recover', 'let-go']);
/** Time after which a round has begun unless something prevents it. */
const establishedMs = 50;
/** Faults are applied before other events at the same time. */
const afterVoteMs = 0.001;

function lettingGo(system: SimScenario['system'], atMs: number): readonly SimFault[] {
  return nodeNames(system).map((node) => ({ atMs, kind: 'let-go', node }));
}

/**
 * A request for each round that began (for a fast round if it was opened as one), and for each recovery. A recovery
 * comes after the vote that made the collision certain, if there was one.
 */
function begunIn(trials: ScenarioTrials): Readonly<Record<'rounds' | 'recoveries', readonly SimFault[]>> {
  const { best, violation } = trials;
  const names = nodeNames(best.system);
  const began = new Map<string, { atMs: number; node: string; roundKind: 'classic' | 'fast' }>();
  const recoveries: SimFault[] = [];
  let isCertain = false;
  // an oracle may end the run before the step is traced
  trials.simulate(best, {
    oracles: 'off',
    until: violation.atEvent + 1,
    observer: {
      observe: (event, { nowMs }) => {
        if (event.kind !== 'trace') return;
        const { node: by, trace } = event;
        // a collision that acceptors recover themselves needs no request
        if (trace.kind === 'collision') isCertain = trace.certain;
        if (trace.kind === 'recovery') {
          const atMs = isCertain ? nowMs + afterVoteMs : nowMs;
          recoveries.push({ kind: 'recover', atMs, node: names[by] ?? '', instance: trace.instance });
        }
        if (trace.kind !== 'round') return;
        const round = trace.round as Round;
        const node = names[roundOwner(round)] ?? '';
        const name = `${roundNumber(round)} of ${node}`;
        if (trace.what === 'began') began.set(name, { atMs: nowMs, node, roundKind: 'classic' });
        const known = began.get(name);
        if (trace.what === 'opened-fast' && known !== undefined) known.roundKind = 'fast';
      },
    },
  });
  const rounds = [...began.values()].map((one): SimFault => ({ kind: 'begin-round', ...one }));
  return { rounds, recoveries };
}
