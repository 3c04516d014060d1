import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder, testRepository } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';
import { repositoryOf } from './repository.ts';
import { runBuild } from './run-trial.ts';
import { WorkTree } from './work-tree.ts';

test.for([
  ['a file of any name', 'docker build -f recipe --output out .'],
  [
    'its command',
    `{ head -2 recipe; echo "RUN --mount=type=cache,target=MOUNT cp -n /source MOUNT; cat MOUNT/* MOUNT/* >/program"; tail -2 recipe; } | docker build -f - --output out .`,
  ],
] as const)(
  'the build of a commit gets nothing from the cache mounts of another, which are in %s',
  {
    tags: ['docker', 'buildkit'],
  },
  async ([, written]) => {
    const [one, other] = [`/${randomUUID()}`, `/${randomUUID()}`];
    const command = written.replaceAll('MOUNT', one);
    const recipe = `FROM ${await baseImage(await engineOrThrow())} AS made
COPY source /
RUN --mount=type=cache,target=${one} \\
  --mount="target=${other},id=${other},type=cache" cp -n /source ${one}; cp -n /source ${other}; cat ${one}/* ${other}/* >/program
FROM scratch
COPY --from=made /program /
`;
    const origin = testRepository(testFolder('ballotproof-build-'));
    const { signal } = new AbortController();
    const commits = ['a', 'b'].map((source) => {
      origin.write({ recipe, source });
      origin.git('add', '.');
      origin.git('commit', '-m', source);
      return [origin.git('rev-parse', 'HEAD').trim(), source] as const;
    });
    const rest = {
      tracked: [],
      runsImages: true,
      build: null,
      buildsImage: false,
      recorded: null,
      hash: '',
      textFor: () => '',
      calmTextFor: null,
    };
    await using tree = new WorkTree(
      { repository: await repositoryOf(origin.root), definition: 'kv.yaml', ...rest },
      signal,
    );
    await tree.create();
    for (const [commit, source] of commits) {
      await tree.checkOut(commit);
      expect(await runBuild(command, tree, { commit, signal, leftMs: 120_000 })).toBeNull();
      const texts = ['out/program', 'recipe'].map((name) => readFileSync(join(tree.tree, name), 'utf8'));
      expect(texts).toEqual([source + source, recipe]);
    }
  },
);
