import { cpSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Archive, decodeJournal, wholeJournal } from '#cluster-node';
import { runFiles } from '#harness/stored';
import { differenceBetween } from '../../cluster-node/simulator/commands/replay/simulated/compare-runs.ts';
import { judgeForged, sabotagedRun } from './testing/sabotaged-run.ts';

/** Large values fill the journals as a long run does. */
const asked = { seed: '1', nodes: '3', timeLimit: '30', nemesis: 'kill', nemesisInterval: '5', valueSize: '2000' };

test('simulated nodes restart from snapshots when their journals are large, and the audit still gets every record', async () => {
  const { judgement, files } = await sabotagedRun('register', asked);
  expect(judgement.verdict).toBe('valid');
  const journals = judgement.plan.nodes.map((node) => join(files.directory, 'nodes', node, 'data', 'journal'));
  for (const journal of journals) expect(statSync(journal).size).toBeLessThan(5 * 2 ** 20);
  const records = journals.flatMap((journal) => [...wholeJournal(journal)]);
  expect(judgement.facts).toMatchObject({ claims: { votes: records.filter(({ kind }) => kind === 'vote').length } });
  expect(records.length).toBeGreaterThan(
    2 * journals.flatMap((one) => decodeJournal(readFileSync(one)).records).length,
  );

  const copy = `${files.directory}-copy`;
  cpSync(files.directory, copy, { recursive: true });
  const [first = ''] = journals;
  expect(new Archive(first).numbers()[0]).toBe(1);
  rmSync(`${first}.archive/1.br`);
  expect((await judgeForged(files, {})).verdict).toBe('unknown');
  expect(differenceBetween(files, runFiles(copy), judgement.plan.nodes)).toBe(
    'only one of the runs has nodes/n1/data/journal.archive/1.br',
  );
});
