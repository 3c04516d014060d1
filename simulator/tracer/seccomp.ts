import { type ArgumentName, placeOf } from './call-arguments.ts';
import { SYS } from './constants.ts';
import type { Injector } from './injector.ts';
import { check } from './native.ts';

/**
 * The system calls that stop a thread for the tracer: those in `traced`, or all but `untraced`. Without the tracer they fail with ENOSYS.
 * `untracedWithZero`: calls that also pass if an `int` argument is 0, or has none of the `bits`. `tracedWithZero`: calls that stop only then.
 */
export type Filter =
  | Readonly<{ traced: readonly number[] }>
  | Readonly<{
      untraced: readonly number[];
      untracedWithZero?: readonly CallArgument[];
      tracedWithZero?: readonly CallArgument[];
    }>;

export type CallArgument = Readonly<{ call: number; argument: ArgumentName; bits?: number }>;

const BPF = { LOAD_WORD: 0x20, AND: 0x54, JUMP_IF_EQUAL: 0x15, RETURN: 0x06 } as const;
const VERDICT = { ALLOW: 0x7fff0000, TRACE: 0x7ff00000 } as const;
const PR_SET_NO_NEW_PRIVS = 38;
const SET_MODE_FILTER = 1;
const ALL_THREADS = 1;

/** Installs the filter in all threads of the tracee. It needs no privileges, outlives `exec`, and cannot be removed. */
export function installFilter(injector: Injector, filter: Filter): void {
  const program = [
    instruction(BPF.LOAD_WORD, 0), // The number of the call.
    ...('traced' in filter
      ? [...filter.traced.flatMap((call) => rule(call, VERDICT.TRACE)), instruction(BPF.RETURN, VERDICT.ALLOW)]
      : [
          ...(filter.untracedWithZero ?? []).flatMap((one) => ruleWithZero(one, VERDICT.ALLOW, VERDICT.TRACE)),
          ...(filter.tracedWithZero ?? [])
            .filter(({ call }) => filter.untraced.includes(call))
            .flatMap((one) => ruleWithZero(one, VERDICT.TRACE, VERDICT.ALLOW)),
          ...filter.untraced.flatMap((call) => rule(call, VERDICT.ALLOW)),
          instruction(BPF.RETURN, VERDICT.TRACE),
        ]),
  ];
  const header = injector.placeWords([program.length, injector.place(Buffer.concat(program))]);
  check(injector.call(SYS.prctl, PR_SET_NO_NEW_PRIVS, 1), 'PR_SET_NO_NEW_PRIVS');
  const obstacle = check(injector.call(SYS.seccomp, SET_MODE_FILTER, ALL_THREADS, header), 'seccomp');
  if (obstacle !== 0) throw new Error(`thread ${obstacle} has a seccomp filter of its own`);
}

function rule(call: number, verdict: number): Buffer[] {
  return [instruction(BPF.JUMP_IF_EQUAL, call, 1), instruction(BPF.RETURN, verdict)];
}

function ruleWithZero(
  { call, argument, bits = 0xffff_ffff }: CallArgument,
  ifZero: number,
  otherwise: number,
): Buffer[] {
  return [
    instruction(BPF.JUMP_IF_EQUAL, call, 5),
    instruction(BPF.LOAD_WORD, 16 + 8 * placeOf(call, argument).index),
    instruction(BPF.AND, bits),
    ...rule(0, ifZero),
    instruction(BPF.RETURN, otherwise),
  ];
}

/** A `struct sock_filter`. */
function instruction(code: number, operand: number, skipIfFalse = 0): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeUInt16LE(code, 0);
  bytes.writeUInt8(skipIfFalse, 3);
  bytes.writeUInt32LE(operand, 4);
  return bytes;
}
