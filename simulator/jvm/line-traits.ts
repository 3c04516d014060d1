import { lastAtMost } from '../code/last-at-most.ts';
import { SITE } from '../holds/site-list.ts';
import { ACCESS, type ClassFile, type Method } from './class-file.ts';
import type { MethodCode } from './method-code.ts';

const OPCODE = {
  iastore: 0x4f,
  sastore: 0x56,
  getstatic: 0xb2,
  putstatic: 0xb3,
  putfield: 0xb5,
  invokeinterface: 0xb9,
  monitorenter: 0xc2,
  monitorexit: 0xc3,
} as const;
const ofConcurrency = /^java\/(?:util\/concurrent\/(?!TimeUnit)|lang\/(?:invoke\/VarHandle|Thread)$)/;

/** The `SITE` traits of the lines that begin at these offsets of a method. Each line may load something. Pure. */
export function lineTraits(
  file: ClassFile,
  method: Method,
  code: MethodCode,
  lineStarts: readonly number[],
): readonly number[] {
  const traits: number[] = lineStarts.map(() => SITE.load);
  const add = (line: number, trait: number): void => {
    if (line < traits.length) traits[line] = (traits[line] ?? 0) | trait;
  };
  if ((method.flags & ACCESS.synchronized) !== 0) add(0, SITE.afterSync);
  for (const at of code.starts) {
    const [opcode = 0, line] = [code.instructions[at], lastAtMost(lineStarts, at)];
    const isReference = opcode >= OPCODE.getstatic && opcode <= OPCODE.invokeinterface;
    const isCall = isReference && opcode > OPCODE.putfield;
    const { owner = '', name = '' } = isReference ? file.reference(code.instructions.readUInt16BE(at + 1)) : {};
    const [members, flag] = isCall ? [file.methods, ACCESS.synchronized] : [file.fields, ACCESS.volatile];
    const isGuarded = owner === file.name && members.some((one) => one.name === name && (one.flags & flag) !== 0);
    const unlocks = opcode === OPCODE.monitorexit || (isCall && (isGuarded || name.startsWith('unlock')));
    const isSync = unlocks || isGuarded || opcode === OPCODE.monitorenter || ofConcurrency.test(owner);
    // A constructor mostly fills an object that no other thread knows yet.
    const storesField = opcode === OPCODE.putstatic || (opcode === OPCODE.putfield && method.name !== '<init>');
    if (storesField || (opcode >= OPCODE.iastore && opcode <= OPCODE.sastore)) add(line, SITE.store);
    if (isSync) add(line, SITE.beforeSync);
    add(line + 1, unlocks ? SITE.afterUnlock : isSync ? SITE.afterSync : isCall ? SITE.afterCall : 0);
  }
  return traits;
}
