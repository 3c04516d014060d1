import { join } from 'node:path';
import { renewTimes } from './test-times.ts';

// `npm run test:times`: copies the times that test runs have measured in this checkout to the committed file.

console.log(renewTimes(join(import.meta.dirname, '../..')));
