import type { Choice, HistoryVerdict, Op, Planting } from '#checker';
import { seededRng } from '#foundation';
import type { Generator, HistoryJudge, Operation, Rng, WorkloadDefinition } from '#ports';
import { each, type Intent, onNodes, opFor, untilOk } from '#workloads';
import type { RunWorkload } from './workloads.ts';

const finalAttemptsMax = 1000;

/** Adapts a definition's workload for the harness to run and judge. */
export function ownWorkload(
  name: string,
  { next, final = [], check, plant }: WorkloadDefinition,
  plantings: RunWorkload['plantings'],
): RunWorkload {
  // A data model defines what its operations mean. With a function, their names mean nothing to the harness.
  const intentOf = (operation: Operation): Intent => ({
    value: null,
    ...operation,
    isCustom: typeof check !== 'string',
  });
  const finalIntents = final.map((operation): Intent => ({ ...intentOf(operation), final: true }));
  return {
    ops: () => opsFrom(0, (number, rng) => intentOf(next(number, rng))),
    finalReads: (_keys, nodes) =>
      finalIntents.length === 0 ? each([]) : untilOk(finalAttemptsMax, onNodes(nodes, finalIntents)),
    finalReadCount: (_keys, nodes) => finalIntents.length * nodes.length,
    hasReads: false,
    keysOf: () => [],
    checker: name,
    question: typeof check === 'string' ? { model: check } : (ops) => verdictOf(check, ops),
    plantings:
      plant === undefined ? plantings : { 'violation of your own': (ops, choose) => planted(plant, ops, choose) },
  };
}

function opsFrom(number: number, draw: (number: number, rng: Rng) => Intent): Generator {
  const generator: Generator = {
    next(context) {
      const op = opFor(draw(number, context.rng.fork(`op ${number}`)), context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: opsFrom(number + 1, draw) };
    },
    update: () => generator,
  };
  return generator;
}

async function verdictOf(judge: HistoryJudge, ops: readonly Op[]): Promise<HistoryVerdict> {
  const ofClients = ops.filter(({ process }) => process !== 'nemesis');
  const wrong = await judge(ofClients);
  return wrong.length === 0
    ? {
        kind: 'valid',
        model: 'function',
        evidence: [`${ofClients.length} lines of the history passed the check.`],
      }
    : { kind: 'invalid', model: 'function', evidence: wrong };
}

function planted(plant: NonNullable<WorkloadDefinition['plant']>, ops: readonly Op[], choose: Choice): Planting {
  const wrong = plant(ops, seededRng(choose(2 ** 31)));
  if (wrong === null) return { kind: 'no-place', reason: 'the definition could not plant a violation' };
  return {
    kind: 'planted',
    ops: wrong,
    sentence: 'the violation that the definition planted',
    key: null,
    changedIndices: [],
  };
}
