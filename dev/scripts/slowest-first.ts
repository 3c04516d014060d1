import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { committedTimes } from './test-times.ts';

/** Starts the slowest test files of each project first, so that no core is idle at the end. A file without a time may be the slowest. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root } = this.ctx.config;
    const times = committedTimes(root);
    const secondsOf = ({ moduleId }: TestSpecification): number => times[relative(root, moduleId)] ?? Number.MAX_VALUE;
    // The files of a project stay together, because only they can share a worker process.
    const projects = Map.groupBy(await super.sort(files), ({ project }) => project);
    return [...projects.values()].flatMap((own) => own.toSorted((one, other) => secondsOf(other) - secondsOf(one)));
  }
}
