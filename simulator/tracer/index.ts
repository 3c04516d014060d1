// Importing this loads the FFI package. Only a process that traces does so; others import `#simulator/tracer/availability`, `#simulator/tracer/call-numbers` and `#simulator/tracer/vdso`.
export { callName, callNumber, callNumbers } from './call-numbers.ts';
export { ERRNO, FCNTL, OPEN, POLL, SIGNAL, SYS } from './constants.ts';
export { Injector } from './injector.ts';
export { killAndReap, launch, type Program } from './launch.ts';
export { RemoteMemory } from './memory.ts';
export { check, letSignalInterrupt, NativeBuffer, syscall } from './native.ts';
export {
  type ArgumentIndex,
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
  waitFor,
} from './ptrace.ts';
export { type Filter, installFilter } from './seccomp.ts';
export { AT_FDCWD, numbersOfKind, pathAt, stoppedCall, syncsEachWrite } from './stopped-call.ts';
