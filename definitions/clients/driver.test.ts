import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { loadDriver } from './driver.ts';

const project = suiteFolder('ballotproof-driver-');

/** Installs a package in the project. */
function install(name: string, manifest: object, source: string): void {
  const folder = join(project, 'node_modules', name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, ...manifest }));
  writeFileSync(join(folder, 'index.js'), source);
}

describe('a driver', () => {
  test("is loaded from the user's project", async () => {
    install('driver-of-project', {}, 'module.exports = { open: () => "opened" };');
    const { open } = await loadDriver<{ open: () => string }>('driver-of-project', project);
    expect(open()).toBe('opened');
  });

  test('is found from a subfolder of the project', async () => {
    install('@scope/driver', { type: 'module' }, 'export const open = () => "opened";');
    const { open } = await loadDriver<{ open: () => string }>('@scope/driver', join(project, 'deep', 'below'));
    expect(open()).toBe('opened');
  });

  test('falls back to the packages of this program when the project has none', async () => {
    const { createConnection } = await loadDriver<typeof import('mariadb')>('mariadb', project);
    expect(createConnection).toBeTypeOf('function');
  });

  test('that is missing is reported with the command to install it', async () => {
    const loading = loadDriver('driver-that-nobody-has', project);
    await expect(loading).rejects.toThrow(UsageError);
    await expect(loading).rejects.toThrow(/driver-that-nobody-has\. Run "p?npm (install|add) driver-that-nobody-has"/);
  });

  test('may have a version, which the command to install it names', async () => {
    install('@scope/pinned', {}, 'module.exports = { isLoaded: true };');
    expect(await loadDriver('@scope/pinned@1.2.3', project)).toEqual({ isLoaded: true });
    await expect(loadDriver('absent@1.2.3', project)).rejects.toThrow(/package absent\. Run ".* absent@1\.2\.3"/);
  });

  test('with a missing dependency is not itself reported as missing', async () => {
    install('driver-with-a-hole', {}, 'require("another-that-nobody-has");');
    await expect(loadDriver('driver-with-a-hole', project)).rejects.toThrow('driver-with-a-hole failed to load');
  });
});
