import type { Generator, GeneratorContext } from '#interfaces';

/** Runs all `sources` concurrently. `sourceOf` gives the index of a process's source. Ends when all have ended. */
export function reserve(sources: readonly Generator[], sourceOf: (process: number) => number): Generator {
  const ownContext = (context: GeneratorContext, place: number): GeneratorContext => ({
    ...context,
    free: context.free.filter((process) => sourceOf(process) === place),
  });
  return {
    next(context) {
      const first = sources.length === 0 ? 0 : context.rng.int(0, sources.length - 1);
      let left = sources;
      let untilNs: number | null = null;
      let isDone = true;
      for (let tried = 0; tried < sources.length; tried++) {
        const place = (first + tried) % sources.length;
        const next = left[place]?.next(ownContext(context, place));
        if (next === undefined || next.kind === 'done') continue;
        isDone = false;
        left = left.with(place, next.generator);
        if (next.kind === 'op') return { ...next, generator: reserve(left, sourceOf) };
        if (next.untilNs !== null) untilNs = Math.min(untilNs ?? next.untilNs, next.untilNs);
      }
      return isDone ? { kind: 'done' } : { kind: 'pending', untilNs, generator: reserve(left, sourceOf) };
    },
    update(event, context) {
      const updated = sources.map((source, place) =>
        event.process === 'nemesis' || sourceOf(event.process) === place
          ? source.update(event, ownContext(context, place))
          : source,
      );
      return reserve(updated, sourceOf);
    },
  };
}
