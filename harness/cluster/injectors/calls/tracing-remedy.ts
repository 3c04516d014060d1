import { fileTextOrNull } from '#foundation';
import { missingForTracer } from '#simulator/tracer/availability';
import { controllerVariable } from '../controller-variable.ts';

/** Why the system calls of these nodes cannot be traced on this machine, with the remedy; null: they can. */
export function missingTracing(nodes: 'processes' | 'containers'): string | null {
  const missing = missingForTracer();
  if (missing !== null) return `the tracer of system calls does not work here: ${missing}`;
  const scope = Number(fileTextOrNull('/proc/sys/kernel/yama/ptrace_scope') ?? 0);
  if (scope >= 3) return 'this machine forbids tracing (kernel.yama.ptrace_scope is 3)';
  if (nodes === 'containers' && process.env[controllerVariable] !== undefined) {
    return 'a controller in a container cannot trace the nodes';
  }
  if (process.getuid?.() === 0) return null;
  if (nodes === 'containers') return 'tracing a process in a container requires root: use sudo';
  return scope === 0 ? null : `only root may trace here (kernel.yama.ptrace_scope is ${scope}): use sudo`;
}
