/** Reads the stack of a thread from the memory of its JVM, as a debugger does. The program runs no code for that. */
import { architecture } from '#simulator/tracer/architecture';
import type { Thread } from '../processes/thread.ts';
import { blobAt, isCompiledMethod, type Scope, scopesAt } from './compiled-code.ts';
import type { Jvm } from './jvm.ts';
import type { SourceLine } from './source-map.ts';
import { VmMemory } from './vm-memory.ts';
import type { WovenMethod } from './weave-class.ts';

export type JavaFrame = WovenMethod & Readonly<{ source: SourceLine | null }>;

type Registers = Readonly<Record<'sp' | 'fp' | 'pc', number>>;

/** What stays true of a JVM until it defines a class. `calls`: by return address, as long as the blob there has the compilation `id`. */
type Known = Readonly<{
  definitions: number;
  methods: Map<number, WovenMethod | null>;
  calls: Map<number, Readonly<{ blob: number; id: number; scopes: readonly Scope[] }>>;
}>;

const SLOT = architecture.javaFrame;
const framesMax = 256;
const threadsMax = 100_000;

const knownByJvm = new WeakMap<Jvm, Known>();
const javaThreads = new WeakMap<Thread, number>();

/** The innermost `count` methods of the program's own on the stack of a thread that stands at a system call. */
export function javaStack(thread: Thread, jvm: Jvm, count: number): readonly JavaFrame[] {
  const stack: JavaFrame[] = [];
  const known = knownOf(jvm);
  try {
    const vm = new VmMemory(jvm.library, thread.memory);
    for (const { method, at } of scopesOf(vm, anchorOf(vm, thread), known)) {
      if (!known.methods.has(method)) known.methods.set(method, ownMethod(vm, jvm, method));
      const own = known.methods.get(method) ?? null;
      // Overloads often call each other.
      if (own === null || own.name === stack.at(-1)?.name) continue;
      if (stack.push({ ...own, source: own.lineAt(at) }) === count) break;
    }
  } catch (error) {
    // A later release may have other structures. Then a call has fewer frames, or none.
    if (!(error instanceof RangeError)) throw error;
  }
  return stack;
}

function knownOf(jvm: Jvm): Known {
  const { definitions } = jvm;
  const known = knownByJvm.get(jvm);
  if (known?.definitions === definitions) return known;
  const fresh = { definitions, methods: new Map(), calls: new Map() };
  knownByJvm.set(jvm, fresh);
  return fresh;
}

/** A thread that leaves Java for native code notes its last frame in an anchor. 0: it is no thread of Java. */
function anchorOf(vm: VmMemory, thread: Thread): number {
  const isIt = (javaThread: number): boolean => tidOf(vm, javaThread) === thread.innerId;
  const known = javaThreads.get(thread);
  const found = known !== undefined && isIt(known) ? known : threadsOf(vm).find(isIt);
  if (found === undefined) return 0;
  javaThreads.set(thread, found);
  return found + vm.offset('JavaThread::_anchor');
}

export function tidOf(vm: VmMemory, javaThread: number): number {
  return vm.int(vm.pointer(javaThread, 'JavaThread::_osthread', 'Thread::_osthread'), 'OSThread::_thread_id');
}

export function threadsOf(vm: VmMemory): readonly number[] {
  if (vm.has('ThreadsSMRSupport::_java_thread_list')) {
    const list = vm.static('ThreadsSMRSupport::_java_thread_list');
    const length = Math.min(vm.int(list, 'ThreadsList::_length'), threadsMax);
    return Array.from({ length }, (_, index) => vm.number(vm.pointer(list, 'ThreadsList::_threads') + 8 * index));
  }
  const threads: number[] = [];
  for (let next = vm.static('Threads::_thread_list'); next !== 0 && threads.push(next) < threadsMax; )
    next = vm.pointer(next, 'JavaThread::_next');
  return threads;
}

function* scopesOf(vm: VmMemory, anchor: number, known: Known): Generator<Scope> {
  const interpreter = vm.static('AbstractInterpreter::_code');
  const interpreterAt = vm.pointer(interpreter, 'StubQueue::_stub_buffer');
  const interpreterEnd = interpreterAt + vm.int(interpreter, 'StubQueue::_buffer_limit');
  const fromNativeCode = vm.static('StubRoutines::_call_stub_return_address');
  let frame = anchor === 0 ? null : anchored(vm, anchor);
  for (let depth = 0; frame !== null && depth < framesMax; depth++) {
    const { sp, fp, pc }: Registers = frame;
    if (pc === fromNativeCode)
      frame = anchored(vm, vm.number(fp + SLOT.callWrapper) + vm.offset('JavaCallWrapper::_anchor'));
    else if (pc >= interpreterAt && pc < interpreterEnd) {
      const method = vm.number(fp + SLOT.method);
      const instructions = vm.pointer(method, 'Method::_constMethod') + vm.offset('ConstMethod');
      yield { method, at: vm.number(fp + SLOT.instruction) - instructions };
      frame = { sp: vm.number(fp + SLOT.callerStack), fp: vm.number(fp), pc: vm.number(fp + SLOT.returnAddress) };
    } else {
      const { blob, scopes } = compiledCall(vm, frame, known);
      const callerSp = blob === 0 ? sp : sp + 8 * vm.int(blob, 'CodeBlob::_frame_size');
      yield* scopes;
      frame = callerSp > sp ? { sp: callerSp, fp: vm.number(callerSp - 16), pc: vm.number(callerSp - 8) } : null;
    }
  }
}

function anchored(vm: VmMemory, anchor: number): Registers | null {
  const [sp = 0, fp = 0, pc = 0] = ['sp', 'fp', 'pc'].map((name) =>
    vm.pointer(anchor, `JavaFrameAnchor::_last_Java_${name}`),
  );
  return sp === 0 ? null : { sp, fp, pc: pc || vm.number(sp - 8) };
}

function compiledCall(
  vm: VmMemory,
  { sp, pc }: Registers,
  { calls }: Known,
): Readonly<{ blob: number; scopes: readonly Scope[] }> {
  const idOf = (blob: number): number => vm.int(blob, 'nmethod::_compile_id');
  const known = calls.get(pc);
  if (known !== undefined && idOf(known.blob) === known.id) return known;
  const blob = blobAt(vm, pc);
  if (blob === 0 || !isCompiledMethod(vm, blob)) return { blob, scopes: [] };
  const scopes = scopesAt(vm, blob, pc);
  if (scopes !== null) calls.set(pc, { blob, id: idOf(blob), scopes });
  // A frame whose code has become invalid returns to a stub, and keeps its first return address.
  return { blob, scopes: scopes ?? scopesAt(vm, blob, vm.number(sp + vm.int(blob, 'nmethod::_orig_pc_offset'))) ?? [] };
}

function ownMethod(vm: VmMemory, { classes }: Jvm, method: number): WovenMethod | null {
  const constant = vm.pointer(method, 'Method::_constMethod');
  const pool = vm.pointer(constant, 'ConstMethod::_constants');
  const own = classes.get(vm.symbol(vm.pointer(vm.pointer(pool, 'ConstantPool::_pool_holder'), 'Klass::_name')));
  if (own === undefined) return null;
  const text = (field: string): string =>
    vm.symbol(vm.number(pool + vm.offset('ConstantPool') + 8 * vm.short(constant, `ConstMethod::${field}`)));
  const signature = text('_name_index') + text('_signature_index');
  return own.methods.find((one) => one.signature === signature) ?? null;
}
