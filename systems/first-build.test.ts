import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { likelyCombinations } from '#harness/search';
import { baselineSystem } from './baseline-system.ts';
import { loadSystem } from './load-system.ts';

/** Two builds in images. The second one keeps its data in `folder`. */
async function inImages(folder: string) {
  const root = testFolder('ballotproof-first-build-');
  const written = (name: string, data: string): string => {
    const clients = 'port: 80\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }';
    const path = join(root, `${name}.yaml`);
    writeFileSync(path, `nodes: 1\nimage: kv:${name}\nenvironment: { BUILD: ${name} }\ndata: [${data}]\n${clients}\n`);
    return path;
  };
  const tested = written('new', folder);
  const combinations = likelyCombinations(await loadSystem(tested), { environment: 'sim' });
  const baseline = await baselineSystem(written('old', '/data'), tested, []);
  return { baseline, plan: combinations.calmPlan(combinations.draw(0)) };
}

test('a node has the image and the variables of the baseline until its upgrade', async () => {
  const { baseline, plan } = await inImages('/data');
  const firstBuild = baseline.asFirstBuild(plan);
  assert('source' in firstBuild);
  const { container, upgrade } = baseline.openSuccessor({ ...plan, firstBuild }).system;
  expect(JSON.stringify([container?.image, upgrade?.images])).toMatch(/kv:old.*kv:new/);
  const node = { name: 'n1', index: 0, address: '', all: ['n1'] };
  expect(container?.environment(node)).toMatchObject({ BUILD: 'old' });
  upgrade?.nodes.add('n1');
  expect(container?.environment(node)).toMatchObject({ BUILD: 'new' });
});

test('a build with other data folders cannot begin as the baseline', async () => {
  const { baseline, plan } = await inImages('/state');
  expect(baseline.asFirstBuild(plan)).toEqual({ obstacle: 'the builds keep their data in different folders' });
});
