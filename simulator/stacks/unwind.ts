import type { Registers } from '#simulator/tracer';
import { architecture, REGISTER } from '#simulator/tracer/architecture';
import { type FrameRule, framePointerRule, frameRuleAt } from '../aim/frame-rules.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';

export const framesMax = 64;
/** The stack is read in pieces of this size. */
const pieceBytes = 2048;

/** The registers from which a stack is read. `code` lies just behind the instruction, as a return address does. */
export type StackTop = Readonly<Record<'code' | 'stack' | 'frame' | 'link', number>>;

const rulesBySpace = new WeakMap<AddressSpace, Map<number, FrameRule>>();

/** An address in each function on a stack, the innermost first. It only reads, so the program cannot notice it. */
export function* unwind(thread: Thread, top: StackTop, hasFramePointers = false): Generator<number> {
  let pieceAt = Number.POSITIVE_INFINITY;
  let piece: Buffer = Buffer.alloc(0);
  const wordAt = (at: number): number => {
    if (at < pieceAt || at + 8 > pieceAt + pieceBytes) [pieceAt, piece] = [at, thread.memory.read(at, pieceBytes)];
    return piece.readUIntLE(at - pieceAt, 6);
  };
  const now = { ...top };
  for (let depth = 0; depth < framesMax && now.code > 0; depth++) {
    // A return address may be the first byte of the next function.
    const at = now.code - 1;
    yield at;
    const { register, offset, savedBaseAt, returnAt } = hasFramePointers ? framePointerRule : knownRule(thread, at);
    const frame = register === null ? 0 : now[register] + offset;
    if (frame < now.stack + Number(returnAt !== null) || frame >= architecture.addressEnd) break;
    if (savedBaseAt !== null) now.frame = wordAt(frame + savedBaseAt);
    now.code = returnAt === null ? now.link : wordAt(frame + returnAt);
    now.stack = frame;
    // Only the innermost function can have its return address in a register, and it may need no frame then.
    now.link = 0;
  }
}

export function stackTop(registers: Registers): StackTop {
  return {
    code: registers.word(REGISTER.programCounter),
    stack: registers.word(REGISTER.stack),
    frame: registers.word(REGISTER.frame),
    link: REGISTER.link === null ? 0 : registers.word(REGISTER.link),
  };
}

function knownRule(thread: Thread, address: number): FrameRule {
  const { space } = thread.process;
  const rules = rulesBySpace.get(space) ?? new Map<number, FrameRule>();
  rulesBySpace.set(space, rules);
  const rule = rules.get(address) ?? frameRuleAt(thread, address) ?? framePointerRule;
  rules.set(address, rule);
  return rule;
}
