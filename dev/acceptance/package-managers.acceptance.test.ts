import { describe, test } from 'vitest';
import {
  expectInstallBesideVitest,
  expectPnpmInstall,
  expectYarnInstall,
  installMs,
  usePackage,
} from '../../cli/testing/installed-package.ts';

describe('the package', { timeout: installMs }, () => {
  usePackage();

  test('is installed by pnpm', () => expectPnpmInstall());

  test("is installed by Yarn, with Plug'n'Play", () => expectYarnInstall());

  // 3.0 is the oldest, and gives a test no signal. The other tests of this project use Vitest 5.
  test('is installed beside Vitest 3.0, and "ballotproof/vitest" works, with types', () =>
    expectInstallBesideVitest('3.0.9'));
});
