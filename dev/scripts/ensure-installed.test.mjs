import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { canBuildOn, linkRuntime, whyNotInstalled } from './ensure-installed.mjs';

const runtimePath = `node_modules/node-${process.platform}-${process.arch}`;
const wanted = {
  'node_modules/commander': { version: '15.1.0' },
  'node_modules/for-another-platform': { version: '1.0.0', optional: true },
  [runtimePath]: { version: '24.21.0', optional: true },
};
let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'ballotproof-install-'));
  writeFileSync(join(root, 'package-lock.json'), lockFile({ '': { name: 'ballotproof' }, ...wanted }));
});

afterEach(() => rmSync(root, { recursive: true, force: true }));

test('a checkout is installed only on a Node for which npm installs the bundler', () => {
  const versions = ['18.20.0', '20.18.3', '20.19.0', '21.7.0', '22.11.0', '22.12.0', '24.0.0'];
  expect(versions.filter(canBuildOn)).toEqual(['20.19.0', '22.12.0', '24.0.0']);
});

test('the link to the Node of the checkout is restored', () => {
  for (const folder of ['node_modules/.bin', `${runtimePath}/bin`]) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, runtimePath, 'bin/node'), 'Node 24');
  linkRuntime(root);
  linkRuntime(root);
  expect(readFileSync(join(root, 'node_modules/.bin/node'), 'utf8')).toBe('Node 24');
});

test('a checkout without node_modules is not installed', () => {
  expect(whyNotInstalled(root)).toBe('node_modules is missing');
});

test('packages for other platforms may be missing', () => {
  install({ 'node_modules/commander': { version: '15.1.0' }, [runtimePath]: { version: '24.21.0' } });
  expect(whyNotInstalled(root)).toBeNull();
});

test('a package whose version differs from the lock file is not installed', () => {
  install({ 'node_modules/commander': { version: '14.0.0' }, [runtimePath]: { version: '24.21.0' } });
  expect(whyNotInstalled(root)).toBe('node_modules/commander 15.1.0 is missing');
});

test('the Node package for this platform is required even though npm marks it optional', () => {
  install({ 'node_modules/commander': { version: '15.1.0' } });
  expect(whyNotInstalled(root)).toBe(`${runtimePath} 24.21.0 is missing`);
});

test('a package whose directory was deleted is missing', () => {
  install({ 'node_modules/commander': { version: '15.1.0' }, [runtimePath]: { version: '24.21.0' } });
  rmSync(join(root, 'node_modules/commander'), { recursive: true });
  expect(whyNotInstalled(root)).toBe('node_modules/commander 15.1.0 is missing');
});

function install(packages) {
  for (const path of Object.keys(packages)) mkdirSync(join(root, path), { recursive: true });
  writeFileSync(join(root, 'node_modules/.package-lock.json'), lockFile(packages));
}

function lockFile(packages) {
  return JSON.stringify({ lockfileVersion: 3, packages });
}
