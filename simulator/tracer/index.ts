// Importing this loads the FFI package. Only a process that traces does so; others import `#simulator/tracer/availability`, `#simulator/tracer/call-numbers` and `#simulator/tracer/vdso`.
export { type AnyArguments, type Arguments, placeOf } from './call-arguments.ts';
export { callName, callNumber, callNumbers } from './call-numbers.ts';
export { ERRNO, SIGNAL, SYS } from './constants.ts';
export { Injector } from './injector.ts';
export { launch, NoProgram, type Program } from './launch.ts';
export { RemoteMemory } from './memory.ts';
export { memoryUse } from './memory-use.ts';
export { check, letSignalInterrupt, NativeBuffer, syscall } from './native.ts';
export {
  blockedSignals,
  EVENT,
  interrupt,
  isStopped,
  newThreadOf,
  passOn,
  REGISTER,
  RETURN_TRAP,
  Registers,
  type Report,
  resume,
  resumeUntilReturn,
  seize,
  stepOneInstruction,
  vectorRegisters,
  waitFor,
} from './ptrace.ts';
export { type Filter, installFilter } from './seccomp.ts';
export { lengthOf, type Span, spansOf } from './spans.ts';
export { AT_FDCWD, numbersOfKind, pathAt, stoppedCall, syncsEachWrite } from './stopped-call.ts';
