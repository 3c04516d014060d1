import { readFileSync } from 'node:fs';
import { runFiles } from '#harness/stored';
import { simulate } from '../../cluster/simulated/testing/simulate.ts';
import { Coverage } from '../coverage.ts';
import { coverageLines } from '../coverage-report.ts';

/** `marks`: each line of a source that ends with the comment `runs` or `never`, as `FILE COMMENT COUNT`. Lines without a count are missing. */
export type CoveredRun = Readonly<{ text: string; lcov: string; marks: readonly string[] }>;

/** Simulates a server that ends by itself, and returns its coverage. The sources have to be where the program says. */
export async function coveredRun(program: string): Promise<CoveredRun> {
  const coverage = new Coverage();
  using run = await simulate('whole_runs.py', { args: ['--call', 'serve', program], coverage: coverage.option });
  coverage.add(runFiles(run.directory));
  const report = coverage.report(`${program}.lcov`) ?? { programs: [], lcov: null };
  const lcov = report.lcov === null ? '' : readFileSync(report.lcov, 'utf8');
  const marks = Array.from(lcov.matchAll(/^SF:(.*\/(.*))\n([^]*?)end_of_record/gm)).flatMap(
    ([, path = '', name, record = '']) => {
      const source = readFileSync(path, 'utf8').split('\n');
      return Array.from(record.matchAll(/^DA:(\d+),(\d)/gm)).flatMap(([, line, count]) => {
        const [, comment] = /\/\/ (runs|never)$/.exec(source[Number(line) - 1] ?? '') ?? [];
        return comment === undefined ? [] : [`${name} ${comment} ${count}`];
      });
    },
  );
  return { text: coverageLines(report).join('\n'), lcov, marks: marks.toSorted() };
}
