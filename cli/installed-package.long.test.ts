import { test } from 'vitest';
import { expectNpmInstall, installMs, usePackage } from './testing/installed-package.ts';

// The acceptance cases `package-managers` and `node-versions` have pnpm, Yarn, a git URL, Vitest 3 and other versions of Node.

usePackage();

test(
  'npm installs the tarball, which does not bundle Node, and simulates without a compiler',
  () => expectNpmInstall(),
  installMs,
);
