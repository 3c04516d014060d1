import { test } from 'vitest';
import { expectNpmInstall, installMs, usePackage } from './testing/installed-package.ts';

// The acceptance case `package-managers` has pnpm, Yarn, a git URL and Vitest 4, and `oldest-vitest` has Vitest 3.0.

usePackage();

test(
  'npm installs the tarball, which does not bundle Node, and simulates without a compiler',
  () => expectNpmInstall(),
  installMs,
);
