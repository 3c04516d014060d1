import { test } from 'vitest';
import { expectInstallBesideVitest, installMs, usePackage } from '../../cli/testing/installed-package.ts';

usePackage();

// 3.0 gives a test no signal. The other tests of this project use Vitest 5.
test(
  'npm installs the tarball beside Vitest 3.0, and "ballotproof/vitest" works, with types',
  () => expectInstallBesideVitest('3.0.9'),
  installMs,
);
