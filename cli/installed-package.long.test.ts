import { test } from 'vitest';
import { expectInstallBesideVitest, expectNpmInstall, installMs, usePackage } from './testing/installed-package.ts';

// The acceptance case `package-managers` has pnpm, Yarn, a git URL and Vitest 4.

usePackage();

test(
  'npm installs the tarball, which does not bundle Node, and simulates without a compiler',
  () => expectNpmInstall(),
  installMs,
);

// 3.0 gives a test no signal. The other tests of this project use Vitest 5.
test(
  'npm installs the tarball beside Vitest 3.0, and "ballotproof/vitest" works, with types',
  () => expectInstallBesideVitest('3.0.9'),
  installMs,
);
