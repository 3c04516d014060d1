export { TracedCalls } from './traced-calls.ts';
export { missingTracing } from './tracing-remedy.ts';
export { tryTracing } from './try-tracing.ts';
