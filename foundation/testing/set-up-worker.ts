/** Runs before each file of `npm test`. The long tests do without it, so they show that threads and processes start from sources too. */
import { flushCompileCache } from 'node:module';
import { beforeAll, inject } from 'vitest';
import { startFromBundles } from '../file-as-run.ts';

if (inject('areBundlesFresh')) startFromBundles();

// Node saves compiled sources only when a process ends. Until then, the other workers would compile them again.
beforeAll(() => flushCompileCache());
