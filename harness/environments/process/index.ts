/**
 * Nodes as child processes on this machine, with a proxy on each link.
 *
 * Entry point: `ProcessEnvironment`.
 *
 * Invariant: each process is recorded when it starts, so that a later run can end it.
 */

export { ProcessEnvironment } from './process-environment.ts';
