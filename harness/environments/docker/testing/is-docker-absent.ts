import { findEngine, isEngine } from '../engine.ts';

const found = await findEngine();
if (!isEngine(found)) console.warn(`Docker tests are skipped: ${found.reason}.`);

/** Whether tests on containers are skipped, because no engine answers. */
export const isDockerAbsent: boolean = !isEngine(found);
