import { shortName } from '#nemesis';
import { architecture, REGISTER } from '#simulator/tracer/architecture';
import { javaStack } from '../jvm/java-stack.ts';
import type { SourceLine } from '../jvm/source-map.ts';
import { AsyncCall } from '../processes/async-call.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { type FrameRule, framePointerRule, frameRuleAt } from './frame-rules.ts';
import { isWrapper, type OwnFunction, OwnFunctions } from './own-functions.ts';

const framesMax = 64;
/** The stack is read in pieces of this size. */
const pieceBytes = 2048;

/** Of the call that the function is making, a program tells an address, counted from its entry point, and a JVM the line. */
export type Frame = OwnFunction & Readonly<{ callAt?: number; source?: SourceLine | null }>;

const rulesBySpace = new WeakMap<AddressSpace, Map<number, FrameRule>>();

/** The innermost `count` functions of the program's own on the stack of a thread that stands at a system call. */
export function ownStack(thread: Thread, count: number): readonly Frame[] {
  const { process, registers, memory } = thread;
  const functions = OwnFunctions.of(process);
  if (thread instanceof AsyncCall) return [];
  if (functions.isEmpty) return process.space.jvm === undefined ? [] : javaStack(thread, process.space.jvm, count);
  let pieceAt = Number.POSITIVE_INFINITY;
  let piece: Buffer = Buffer.alloc(0);
  const wordAt = (at: number): number => {
    if (at < pieceAt || at + 8 > pieceAt + pieceBytes) [pieceAt, piece] = [at, memory.read(at, pieceBytes)];
    return piece.readUIntLE(at - pieceAt, 6);
  };
  const stack: Frame[] = [];
  const now = {
    code: registers.word(REGISTER.programCounter),
    stack: registers.word(REGISTER.stack),
    frame: registers.word(REGISTER.frame),
  };
  for (let depth = 0; depth < framesMax && now.code > 0; depth++) {
    // A return address may be the first byte of the next function.
    const callAt = now.code - 1 - process.space.breakpoints.entry;
    const own = functions.at(callAt);
    // Go calls a method of a value through one of its pointer.
    const isNew = own !== null && !isWrapper(own) && shortName(own.name) !== shortName(stack.at(-1)?.name ?? '');
    if (isNew && stack.push({ ...own, callAt }) === count) break;
    const { register, offset, savedBaseAt, returnAt } = functions.isGo
      ? framePointerRule
      : knownRule(thread, now.code - 1);
    const frame = register === null ? 0 : now[register] + offset;
    // Only the innermost function can have its return address in a register, and it may need no frame then.
    const link = depth === 0 && REGISTER.link !== null ? registers.word(REGISTER.link) : 0;
    if (frame < now.stack + Number(returnAt !== null) || frame >= architecture.addressEnd) break;
    if (savedBaseAt !== null) now.frame = wordAt(frame + savedBaseAt);
    now.code = returnAt === null ? link : wordAt(frame + returnAt);
    now.stack = frame;
  }
  return stack;
}

function knownRule(thread: Thread, address: number): FrameRule {
  const { space } = thread.process;
  const rules = rulesBySpace.get(space) ?? new Map<number, FrameRule>();
  rulesBySpace.set(space, rules);
  const rule = rules.get(address) ?? frameRuleAt(thread, address) ?? framePointerRule;
  rules.set(address, rule);
  return rule;
}
