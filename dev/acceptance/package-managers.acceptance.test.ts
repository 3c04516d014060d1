import { describe, test } from 'vitest';
import {
  expectGitInstall,
  expectInstallBesideVitest,
  expectPnpmInstall,
  expectYarnInstall,
  installMs,
  usePackage,
} from '../../cli/testing/installed-package.ts';
import { isShort } from './testing/acceptance-test.ts';

describe.skipIf(isShort)('the package', { timeout: installMs }, () => {
  usePackage();

  test('is installed by npm from a git URL', () => expectGitInstall());

  test('is installed by pnpm', () => expectPnpmInstall());

  test("is installed by Yarn, with Plug'n'Play", () => expectYarnInstall());

  test('is installed beside Vitest 4, and "ballotproof/vitest" works, with types', () =>
    expectInstallBesideVitest('4.1.12'));
});
