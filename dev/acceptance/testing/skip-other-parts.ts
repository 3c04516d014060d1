import { beforeEach, type RunnerTask } from 'vitest';
import { isInPart } from '../schedule.ts';

// Vitest loads this file before each case, so that `npm run acceptance -- NAME --part 2/8` works with all of them.

beforeEach(({ task, skip }) => {
  skip(!isInPart(testsOf(task.file).indexOf(task), process.env['ACCEPTANCE_PART'] ?? '1/1'), 'in another part');
});

function testsOf(task: RunnerTask): readonly RunnerTask[] {
  return task.type === 'suite' ? task.tasks.flatMap(testsOf) : [task];
}
