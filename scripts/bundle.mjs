import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

// Bundles the sources into `dist`, for the package and for the command in a checkout. Plain JavaScript, because it runs on
// whatever Node installs the package.

const root = fileURLToPath(new URL('..', import.meta.url));
const dist = join(root, 'dist');
const recordFile = join(dist, 'sources.json');

/** What `exports` in package.json leads to. */
const library = [
  'checker/index.ts',
  'checker/testing/index.ts',
  'harness/vitest/index.ts',
  'quorums/index.ts',
  'systems/definition/index.ts',
];

/**
 * Modules that something imports, starts or runs as a thread, each with a bundle of its name. Those of a group share chunks,
 * and a command loads those that it needs. The library is apart, since whatever exports everything needs everything.
 */
export const entryGroups = [
  [
    'harness/cli/main.ts',
    'checker/check-worker.ts',
    'simulator/hunt/hunt-seed.ts',
    'simulator/mutants/mutant-task.ts',
    'harness/environments/watchdog/main.ts',
  ],
  library,
  // Copied into containers, and therefore one file each.
  ['cluster-node/main.ts'],
  ['harness/environments/docker/holder/agent.ts'],
  // Becomes part of a page.
  ['harness/report/page/browser.ts'],
];

/** From here files are named, so it lies in a chunk of its own, one level below `dist`. */
const fileNames = 'foundation/file-as-run.ts';

/** Stand in for functions that Node 20 lacks. tsconfig.json permits the sources no other new ones. */
const node20Functions = join(root, 'scripts/node-20-functions.mjs');

/**
 * Packages that dockerode loads for engines behind SSH and for BuildKit, neither of which Ballotproof uses. Some have install
 * scripts, which make `pnpm add` fail.
 */
const leftOut = ['ssh2', '@grpc/grpc-js', '@grpc/proto-loader', 'protobufjs'];
const leftOutModule = join(root, 'scripts/left-out-package.cjs');

/** Old chunks stay for a day, because a command that runs may still have to load one. */
const chunkLifeMs = 24 * 3_600_000;

/** Whether `dist` was made of the sources as they are: nothing that went into it was written since. */
export function areBundlesFresh() {
  try {
    const record = JSON.parse(readFileSync(recordFile, 'utf8'));
    return Object.entries(record).every(([path, changedMs]) => statSync(root + path).ctimeMs === changedMs);
  } catch {
    return false; // there are none, or a source is gone
  }
}

/** Makes the bundles and records of which sources. @throws when a source has a mistake */
export async function makeBundles() {
  const startedMs = Date.now();
  const { rolldown } = await import('rolldown');
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const sources = new Set();
  const current = new Set();
  const packages = new Set();
  writeWhole(join(dist, 'refuse-old-library.js'), readFileSync(join(root, 'scripts/refuse-old-library.mjs')));
  for (const group of entryGroups) {
    const isShared = group.length > 1;
    const bundle = await rolldown({
      cwd: root,
      input: Object.fromEntries(
        [...group, ...(isShared ? [fileNames] : [])].map((source) => [source.replace(/\.ts$/, ''), join(root, source)]),
      ),
      platform: 'node',
      external: Object.keys({ ...dependencies, ...peerDependencies }),
      resolve: { alias: Object.fromEntries(leftOut.map((name) => [name, leftOutModule])) },
      transform: {
        target: 'node20',
        inject: {
          'Map.groupBy': [node20Functions, 'mapGroupBy'],
          'Object.groupBy': [node20Functions, 'objectGroupBy'],
          'Promise.withResolvers': [node20Functions, 'promiseWithResolvers'],
        },
      },
    });
    const { output } = await bundle.generate({
      format: 'esm',
      entryFileNames: '[name].js',
      chunkFileNames: 'chunks/[name]-[hash].js',
      codeSplitting: isShared,
      banner: ({ isEntry, name }) =>
        group === library && isEntry && library.includes(`${name}.ts`)
          ? `import '${'../'.repeat(name.split('/').length - 1)}refuse-old-library.js';`
          : '',
    });
    for (const file of await bundle.watchFiles) sources.add(relative(root, file));
    await bundle.close();
    // Chunks first: whoever reads an entry finds what it names.
    for (const { fileName, code, moduleIds } of output.toSorted((one, other) => one.isEntry - other.isEntry)) {
      writeWhole(join(dist, fileName), code);
      current.add(join(dist, fileName));
      for (const id of moduleIds) {
        const [folder] = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id) ?? [];
        if (folder !== undefined) packages.add(folder);
      }
    }
  }
  removeOldChunks(current);
  writeWhole(join(dist, 'third-party-licenses.txt'), licensesOf(Array.from(packages, String).toSorted()));
  writeWhole(join(dist, 'commit.json'), `${JSON.stringify({ commit: commit() })}\n`);
  writeWhole(recordFile, JSON.stringify(changeTimes(sources, startedMs)));
}

/** Of the packages of npm that are part of the bundles. */
function licensesOf(folders) {
  return folders
    .map((folder) => {
      const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
      const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
      const text = file === undefined ? '' : readFileSync(join(folder, file), 'utf8');
      return `${name} ${version} (${license})\n\n${text.trim()}\n`;
    })
    .join(`\n${'-'.repeat(80)}\n\n`);
}

/** When each source was last changed, by its path. Packages change with the lock file that npm leaves among them. */
function changeTimes(sources, startedMs) {
  const own = [...sources].filter((path) => !path.includes('node_modules/') && existsSync(join(root, path)));
  const clockTickMs = 20;
  return Object.fromEntries(
    [
      ...own,
      'package.json',
      'node_modules/.package-lock.json',
      'scripts/bundle.mjs',
      'scripts/refuse-old-library.mjs',
    ].map((path) => {
      const { ctimeMs } = statSync(join(root, path));
      // What was changed while the bundles were made may be in them or not: they are made again.
      return [path, ctimeMs > startedMs - clockTickMs ? 0 : ctimeMs];
    }),
  );
}

/** Others that read the file see the old or the new one, never a part. */
function writeWhole(path, contents) {
  mkdirSync(dirname(path), { recursive: true });
  const partial = `${path}.${process.pid}`;
  writeFileSync(partial, contents);
  renameSync(partial, path);
}

function removeOldChunks(current) {
  const chunks = join(dist, 'chunks');
  for (const name of readdirSync(chunks)) {
    const path = join(chunks, name);
    if (!current.has(path) && Date.now() - statSync(path).mtimeMs > chunkLifeMs) rmSync(path, { force: true });
  }
}

/** Null without git. */
function commit() {
  if (!existsSync(join(root, '.git'))) return null;
  try {
    return execFileSync('git', ['rev-parse', '--short', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
  } catch {
    return null;
  }
}
