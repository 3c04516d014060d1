// Every start of Vitest probes the machine, and the whole face would make that slower.

export { findCompose } from '../compose/compose-command.ts';
export { findEngine, isEngine } from '../docker/engine.ts';
export { missingTracing } from '../injectors/calls/tracing-remedy.ts';
export { findFaketimeLibrary } from '../injectors/clock/faketime.ts';
export { missingDisks } from '../injectors/disk/disk-remedy.ts';
export { missingSupervision } from '../simulated/supervised-environment.ts';
