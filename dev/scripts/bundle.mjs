import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recordFile } from './are-bundles-fresh.mjs';
import { billOfMaterials, bundledPackages, licenseTexts } from './bundled-packages.mjs';
import { joinedChunks } from './joined-chunks.mjs';
import { writeWhole } from './write-whole.mjs';

// Bundles the sources into `dist`, for the package and for the command in a checkout. Plain JavaScript, because it runs on
// whatever Node installs the package.

const root = fileURLToPath(new URL('../..', import.meta.url));
const dist = join(root, 'dist');

/** The modules behind `exports` in package.json. */
const library = [
  'checker/index.ts',
  'checker/testing/index.ts',
  'api/run/index.ts',
  'api/vitest/index.ts',
  'quorums/index.ts',
  'definitions/index.ts',
];

/**
 * The modules that are imported, started or run as a thread. Each gets a bundle with the same name. Modules in a group share
 * chunks, and a command loads only the chunks that it needs. The library is a separate group, because it exports everything and so
 * would load everything.
 */
export const entryGroups = [
  [
    'cli/main.ts',
    'cluster-node/simulator/hunt/hunt-seed.ts',
    'cluster-node/simulator/mutants/mutant-task.ts',
    'harness/cluster/watchdog/main.ts',
  ],
  library,
  // Every check starts this thread, and one file loads faster than many chunks.
  ['checker/check-worker.ts'],
  // The thread that kills a command which hangs.
  ['cli/guard/guard-thread.ts'],
  // The tracers of a node, which start in the middle of a run.
  ['harness/cluster/injectors/calls/main.ts'],
  ['harness/cluster/injectors/clock/catcher/main.ts'],
  // The supervisor of a simulated run, and the controller that runs under it.
  ['simulator/main.ts'],
  ['systems/simulated-controller.ts'],
  // These are copied into containers, so each must be a single file.
  ['cluster-node/main.ts'],
  ['harness/cluster/docker/holder/agent.ts'],
  ['harness/cluster/docker/holder/pod-agent.ts'],
  ['harness/cluster/injectors/clock/agent/main.ts'],
  // These are embedded in a page.
  ['harness/report/page/browser.ts'],
  ['harness/report/page/log-browser.ts'],
  ['harness/report/page/message-browser.ts'],
];

/** This module resolves paths relative to itself, so it gets its own chunk, one level below `dist`. */
const fileNames = 'foundation/file-as-run.ts';

/** Polyfills for functions that Node 20 lacks. tsconfig.json forbids all other newer functions in the sources. */
const node20Functions = join(root, 'dev/scripts/node-20-functions.mjs');

/**
 * Packages that dockerode loads for engines behind SSH and for BuildKit, neither of which Ballotproof uses. Some have install
 * scripts, which make `pnpm add` fail.
 */
const leftOut = ['ssh2', '@grpc/grpc-js', '@grpc/proto-loader', 'protobufjs'];
const leftOutModule = join(root, 'dev/scripts/left-out-package.cjs');

/** These start once or more in each run. */
const oftenStarted = [
  'cli/main.ts',
  'cli/guard/guard-thread.ts',
  'checker/check-worker.ts',
  'simulator/main.ts',
  'systems/simulated-controller.ts',
];

/**
 * Turns imports of Node's modules into `require`. An import loads the module at the start, with all that its getters would load on demand,
 * such as the whole of `fetch` for `node:http`.
 */
const lazyNodeModules = {
  name: 'lazy-node-modules',
  resolveId: {
    filter: { id: /^node:/ },
    handler: (id, importer) => (importer?.startsWith('\0') ? null : `\0lazy-${id}`),
  },
  load: {
    filter: { id: /^\0lazy-node:/ },
    handler: (id) => `module.exports = require('${id.slice('\0lazy-'.length)}');`,
  },
};

/** The command loads these modules of Node at their first use. They are slow to load, and a short command uses none of them. */
const deferredNodeModules = {
  name: 'deferred-node-modules',
  load: {
    filter: { id: /^\0lazy-node:(?:child_process|crypto|worker_threads)$/ },
    async handler(id) {
      const name = id.slice('\0lazy-'.length);
      const keys = Object.keys((await import(name)).default);
      const getters = keys.map((key) => `get ${key}() { return (loaded ??= require('${name}')).${key}; }`);
      return `let loaded; module.exports = { ${getters.join(', ')} };`;
    },
  },
};

/** The check of a history file imports these in turn, and every command imports the first. Each becomes one chunk of this name. */
const commandSteps = {
  start: join(root, 'cli/main.ts'),
  'check-command': join(root, 'cli/check.ts'),
  checker: join(root, 'cli/check-parts.ts'),
};

/** V8 keeps a text with only ASCII characters in half the memory, and need not decode it. Names and lines stay readable. */
const plainText = {
  comments: false,
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
};

/** For each import, Node decodes the nearest package.json again. Ours is large, so the chunks get a small one. */
const chunksPackage = { file: join(dist, 'chunks/package.json'), text: '{ "type": "module", "sideEffects": false }\n' };

const styleFile = 'foundation/style.css';

/** Puts the text of the style into the bundles. So they read no file for it, and users can bundle the library again. */
const embeddedStyle = {
  name: 'embedded-style',
  load: {
    filter: { id: /[\\/]foundation[\\/]style-file\.ts$/ },
    handler: () =>
      `export function styleFile() { return ${JSON.stringify(readFileSync(join(root, styleFile), 'utf8'))}; }`,
  },
};

/** Old chunks are kept for a day, because a running command may still have to load one. */
const chunkLifeMs = 24 * 3_600_000;

/** Builds the bundles and records their sources. @throws if a source has an error, or a package lacks its license */
export async function makeBundles() {
  const startedMs = Date.now();
  const { rolldown } = await import('rolldown');
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const sources = new Set();
  const current = new Set([chunksPackage.file]);
  const packageFolders = new Set();
  writeWhole(join(dist, 'refuse-old-library.js'), readFileSync(join(root, 'dev/scripts/refuse-old-library.mjs')));
  writeWhole(chunksPackage.file, chunksPackage.text);
  for (const group of entryGroups) {
    const startsOften = oftenStarted.includes(group[0]);
    const isShared = group.length > 1;
    const isCommand = group.includes('cli/main.ts');
    const bundle = await rolldown({
      cwd: root,
      input: Object.fromEntries(
        [...group, ...(isShared ? [fileNames] : [])].map((source) => [source.replace(/\.ts$/, ''), join(root, source)]),
      ),
      platform: 'node',
      plugins: [embeddedStyle, isCommand && deferredNodeModules, startsOften && lazyNodeModules],
      ...(isCommand && { preserveEntrySignatures: 'allow-extension' }),
      external: Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }),
      resolve: { alias: Object.fromEntries(leftOut.map((name) => [name, leftOutModule])) },
      transform: {
        target: 'node20',
        inject: {
          'Map.groupBy': [node20Functions, 'mapGroupBy'],
          'Object.groupBy': [node20Functions, 'objectGroupBy'],
          'Promise.withResolvers': [node20Functions, 'promiseWithResolvers'],
          DisposableStack: [node20Functions, 'SyncStack'],
          AsyncDisposableStack: [node20Functions, 'AsyncStack'],
        },
      },
    });
    const { output } = await bundle.generate({
      format: 'esm',
      entryFileNames: '[name].js',
      chunkFileNames: 'chunks/[name]-[hash].js',
      codeSplitting: isCommand ? joinedChunks((await bundle.generate()).output, commandSteps) : isShared,
      ...(startsOften && plainText),
      banner: ({ isEntry, name }) =>
        group === library && isEntry && library.includes(`${name}.ts`)
          ? `import '${'../'.repeat(name.split('/').length - 1)}refuse-old-library.js';`
          : '',
    });
    for (const file of await bundle.watchFiles) sources.add(relative(root, file));
    await bundle.close();
    // Write chunks first, so that an entry never refers to a missing chunk.
    for (const { fileName, code, moduleIds } of output.toSorted((one, other) => one.isEntry - other.isEntry)) {
      writeWhole(join(dist, fileName), code);
      current.add(join(dist, fileName));
      for (const id of moduleIds) {
        const [folder] = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id) ?? [];
        if (folder !== undefined) packageFolders.add(folder);
      }
    }
  }
  removeOldChunks(current);
  writeWhole(join(dist, '.npmignore'), staleBundles(current).join('\n'));
  const packages = bundledPackages(packageFolders);
  writeWhole(join(dist, 'third-party-licenses.txt'), licenseTexts(packages));
  writeWhole(join(dist, 'bom.cdx.json'), billOfMaterials(manifest, packages));
  recordCommit();
  writeWhole(recordFile, JSON.stringify(changeTimes(sources, startedMs)));
}

/** Records the commit of the checkout. It can change while the sources stay the same. */
export function recordCommit() {
  writeWhole(join(dist, 'commit.json'), `${JSON.stringify({ commit: commit() })}\n`);
}

/** The change time of each source, by path. For packages, the lock file in node_modules counts. */
function changeTimes(sources, startedMs) {
  const own = [...sources].filter((path) => !path.includes('node_modules/') && existsSync(join(root, path)));
  const clockTickMs = 20;
  return Object.fromEntries(
    [
      ...own,
      styleFile,
      'package.json',
      'node_modules/.package-lock.json',
      'dev/scripts/bundle.mjs',
      'dev/scripts/bundled-packages.mjs',
      'dev/scripts/joined-chunks.mjs',
      'dev/scripts/refuse-old-library.mjs',
    ].map((path) => {
      const { ctimeMs } = statSync(join(root, path));
      // A file that changed during the build may be outdated in the bundles, so force a rebuild.
      return [path, ctimeMs > startedMs - clockTickMs ? 0 : ctimeMs];
    }),
  );
}

function removeOldChunks(current) {
  const chunks = join(dist, 'chunks');
  for (const name of readdirSync(chunks)) {
    const path = join(chunks, name);
    if (!current.has(path) && Date.now() - statSync(path).mtimeMs > chunkLifeMs) rmSync(path, { force: true });
  }
}

/** The bundles of earlier builds, which a package leaves out. */
function staleBundles(current) {
  return readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.js') && name !== 'refuse-old-library.js' && !current.has(join(dist, name)))
    .map((name) => `/${name}`);
}

/** The commit in the form of `sourceCommit`, with `+` if tracked files have changed. Returns null if git does not know it. */
function commit() {
  const options = ['--no-optional-locks', '--git-dir=.git', '--work-tree=.'];
  const git = (...args) =>
    execFileSync('git', [...options, ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  try {
    return git('rev-parse', 'HEAD').slice(0, 12) + (git('status', '--porcelain', '-uno') === '' ? '' : '+');
  } catch {
    return null;
  }
}
