import type { Generator } from '#interfaces';

/** The nodes whose clients may each issue one op. Every turn is a new object. */
export type ClientTurn = Readonly<{ nodes: readonly string[] }>;

/** `current` is null while all clients work as usual. */
export type ClientTurns = Readonly<{ current: () => ClientTurn | null; homeOf: (process: number) => string }>;

/** Nothing wakes the generator when a turn ends. */
const askAgainNs = 25e6;

/** The ops of `source`. During a turn, each client of its nodes issues one op at once, whatever the rate, and the other clients wait. */
export function byTurns(turns: ClientTurns, source: Generator): Generator {
  return during(turns, source, { turn: null, served: [] });
}

type Progress = Readonly<{ turn: ClientTurn | null; served: readonly number[] }>;

function during(turns: ClientTurns, source: Generator, progress: Progress): Generator {
  return {
    next(context) {
      const turn = turns.current();
      const served = turn === progress.turn ? progress.served : [];
      const hasTurn = (process: number): boolean =>
        turn !== null && turn.nodes.includes(turns.homeOf(process)) && !served.includes(process);
      const next = source.next(
        turn === null ? context : { ...context, free: context.free.filter(hasTurn), isBurst: true },
      );
      if (next.kind === 'done') return next;
      if (next.kind === 'op') {
        const after = { turn, served: turn === null ? [] : [...served, next.op.process] };
        return { ...next, generator: during(turns, next.generator, after) };
      }
      const untilNs = turn === null ? next.untilNs : context.nowNs + askAgainNs;
      return { kind: 'pending', untilNs, generator: during(turns, next.generator, { turn, served }) };
    },
    update: (event, context) => during(turns, source.update(event, context), progress),
  };
}
