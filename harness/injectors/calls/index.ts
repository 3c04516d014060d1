/**
 * Faults at the system calls of real nodes: delays, errors and crashes. Each node gets a tracer process.
 *
 * Entry point: `TracedCalls`.
 *
 * Invariant: the tracer dies with the controller, and the node with the tracer.
 */

export { TracedCalls } from './traced-calls.ts';
export { missingTracing } from './tracing-remedy.ts';
export { tryTracing } from './try-tracing.ts';
