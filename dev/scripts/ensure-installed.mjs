import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { binDirectory, projectRoot, runProgram } from './run-program.mjs';

const attemptsMax = 3;
const pauseMs = 5_000;

/**
 * Runs `npm ci` if node_modules does not match package-lock.json. Exits the process if that fails. This is plain JavaScript,
 * because it runs on the system's Node before anything is installed.
 */
export async function ensureInstalled() {
  const reason = whyNotInstalled();
  if (reason === null) return linkRuntime();
  if (!canBuildOn(process.versions.node)) {
    console.error(
      `A checkout needs Node 20.19 or a later Node 20, or Node 22.12 or newer. This is Node ${process.versions.node}.`,
    );
    process.exit(255);
  }
  for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
    console.error(`Installing the packages in package-lock.json with npm ci, about 30 seconds (${reason}) ...`);
    // npm must not run on a Node inside the directory that it replaces.
    const path = (process.env.PATH ?? '').split(delimiter).filter((directory) => directory !== binDirectory);
    const status = await runProgram(
      'npm',
      ['ci', '--include=dev', '--include=optional', '--no-audit', '--no-fund', '--loglevel=error'],
      {
        path: path.join(delimiter),
      },
    );
    const remaining = whyNotInstalled();
    if (status === 0 && remaining === null) return linkRuntime();
    const failure = status === 0 ? `it left node_modules incomplete: ${remaining}` : `exit status ${status}`;
    console.error(`npm ci did not succeed (${failure}), attempt ${attempt} of ${attemptsMax}.`);
    if (attempt < attemptsMax) await sleep(pauseMs);
  }
  console.error(
    'The packages could not be installed. Is the npm registry reachable? Read the npm output above, then try again.',
  );
  process.exit(255);
}

/** Restores `node_modules/.bin/node`. npm 10 removes that link when it skips the Node of the other architecture, whose program has the same name. */
export function linkRuntime(root = projectRoot) {
  const link = join(root, 'node_modules/.bin/node');
  if (existsSync(link) || !existsSync(join(root, runtimePath))) return;
  symlinkSync(join('../..', runtimePath, 'bin/node'), link);
}

/** On other versions of Node, npm leaves out the native parts of the bundler and the linter, and says nothing. */
export function canBuildOn(nodeVersion) {
  const [major, minor] = nodeVersion.split('.').map(Number);
  return (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22;
}

/** The reason as a phrase, or null if every package in the lock file is installed in the right version. */
export function whyNotInstalled(root = projectRoot) {
  const installedFile = join(root, 'node_modules', '.package-lock.json');
  if (!existsSync(installedFile)) return 'node_modules is missing';
  const wanted = packagesOf(join(root, 'package-lock.json'));
  // npm writes this file last, so it also shows that the installation was not interrupted.
  const installed = packagesOf(installedFile);
  for (const [path, { version, optional }] of wanted) {
    const found = installed.get(path)?.version;
    // Optional packages are for other platforms, except for this platform's Node.
    if (found === undefined && optional && path !== runtimePath) continue;
    if (found !== version || !existsSync(join(root, path))) return `${path} ${version} is missing`;
  }
  return null;
}

const runtimePath = `node_modules/node-${process.platform}-${process.arch}`;

function packagesOf(lockFile) {
  const { packages } = JSON.parse(readFileSync(lockFile, 'utf8'));
  return new Map(Object.entries(packages).filter(([path]) => path !== ''));
}
