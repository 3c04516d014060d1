import { OperatingError } from '#foundation';
import { isSupervised } from '#harness/cluster';
import { simulatedWith } from '#harness/plan';
import { removeRun } from '#harness/report';
import type { TestRunner } from '#harness/run';
import type { RunEvent } from '#harness/stored';
import type { AskedPaths } from '#interfaces';
import { askOwner } from './ask-owner.ts';

/**
 * The runs of a worker. It has only those files of the user's machine that earlier runs have read. A simulation that has missed one says
 * nothing, so it is repeated when the file has arrived.
 */
export function withOwnersFiles({ run, stop, say }: TestRunner): TestRunner['run'] {
  const settled = { read: new Set<string>(), seen: new Set<string>() };
  return async (test, options = {}) => {
    if (!isSupervised(test)) return run(test, options);
    const { plan } = test;
    for (;;) {
      const copies = Number(await askOwner({ about: 'copies' }));
      let [directory, paths]: [string | null, AskedPaths] = [null, { read: [], seen: [] }];
      const onPaths = (asked: AskedPaths): void => {
        const { read, seen } = asked;
        test.simulation?.onPaths?.(asked);
        paths = {
          read: read.filter((path) => !settled.read.has(path)),
          seen: seen.filter((path) => !settled.seen.has(path)),
        };
      };
      const observe = (event: RunEvent): void => {
        if (event.kind === 'opened') directory = event.directory;
        options.observe?.(event);
      };
      const running = run(simulatedWith(test, { onPaths }), { ...options, observe });
      await running.catch(() => null);
      if (paths.read.length + paths.seen.length === 0) return running;
      const question = { about: 'outdated', copies, paths, plan } as const;
      const answer = await askOwner(question, options.abandon);
      if (answer === false) {
        for (const how of ['read', 'seen'] as const) for (const path of paths[how]) settled[how].add(path);
        return running;
      }
      removeRun(directory, say);
      if (answer === 'refused')
        throw new OperatingError(
          'POD_REFUSED',
          'the worker lacks a file for a run that your machine has not planned; repeat it without --on.',
        );
      for (const signal of [stop, options.abandon]) signal?.throwIfAborted();
    }
  };
}
