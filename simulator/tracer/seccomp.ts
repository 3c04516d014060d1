import { type ArgumentName, placeOf } from './call-arguments.ts';
import {
  BPF_ABS,
  BPF_ALU,
  BPF_AND,
  BPF_JEQ,
  BPF_JMP,
  BPF_JSET,
  BPF_K,
  BPF_LD,
  BPF_RET,
  BPF_W,
  PR_SET_NO_NEW_PRIVS,
  SECCOMP_FILTER_FLAG_TSYNC,
  SECCOMP_RET_ALLOW,
  SECCOMP_RET_ERRNO,
  SECCOMP_RET_TRACE,
  SECCOMP_SET_MODE_FILTER,
  SYS,
} from './constants.ts';
import type { Injector } from './injector.ts';
import { check } from './native.ts';
import { seccomp_data, sock_filter, sock_fprog } from './structures.ts';

/**
 * The system calls that stop a thread for the tracer: those in `traced`, or all but `untraced`. Without the tracer they fail with ENOSYS.
 * `untracedWithZero`: calls that also pass if an `int` argument is 0, or has none of the `bits`. `tracedWithZero`: calls that stop only then.
 * `refused`: calls that fail without a stop.
 */
export type Filter =
  | Readonly<{ traced: readonly number[] }>
  | Readonly<{
      untraced: readonly number[];
      untracedWithZero?: readonly CallArgument[];
      tracedWithZero?: readonly CallArgument[];
      refused?: readonly RefusedCall[];
    }>;

export type CallArgument = Readonly<{ call: number; argument: ArgumentName; bits?: number }>;

/** With `only`, the call fails only if that argument has one of the bits. */
export type RefusedCall = Readonly<{ call: number; error: number; only?: Required<Omit<CallArgument, 'call'>> }>;

const loadWord = BPF_LD | BPF_W | BPF_ABS;
const jumpIfEqual = BPF_JMP | BPF_JEQ | BPF_K;
/** Each restart of a node needs the same program. */
const programs = new WeakMap<Filter, Buffer>();

/** Installs the filter in all threads of the tracee. It needs no privileges, outlives `exec`, and cannot be removed. */
export function installFilter(injector: Injector, filter: Filter): void {
  const program = programs.get(filter) ?? programOf(filter);
  programs.set(filter, program);
  const header = injector.place(
    sock_fprog.encode({ len: program.length / sock_filter.sizeof, filter: injector.place(program) }),
  );
  check(injector.call(SYS.prctl, PR_SET_NO_NEW_PRIVS, 1), 'PR_SET_NO_NEW_PRIVS');
  const obstacle = check(
    injector.call(SYS.seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, header),
    'seccomp',
  );
  if (obstacle !== 0) throw new Error(`thread ${obstacle} has a seccomp filter of its own`);
}

function programOf(filter: Filter): Buffer {
  return Buffer.concat([
    instruction(loadWord, seccomp_data.nr.offset),
    ...('traced' in filter
      ? [...filter.traced.flatMap((call) => rule(call, SECCOMP_RET_TRACE)), instruction(BPF_RET, SECCOMP_RET_ALLOW)]
      : [
          ...(filter.refused ?? []).flatMap(refusal),
          ...(filter.untracedWithZero ?? []).flatMap((one) => ruleWithZero(one, SECCOMP_RET_ALLOW, SECCOMP_RET_TRACE)),
          ...(filter.tracedWithZero ?? [])
            .filter(({ call }) => filter.untraced.includes(call))
            .flatMap((one) => ruleWithZero(one, SECCOMP_RET_TRACE, SECCOMP_RET_ALLOW)),
          ...filter.untraced.flatMap((call) => rule(call, SECCOMP_RET_ALLOW)),
          instruction(BPF_RET, SECCOMP_RET_TRACE),
        ]),
  ]);
}

function rule(call: number, verdict: number): Buffer[] {
  return [instruction(jumpIfEqual, call, 1), instruction(BPF_RET, verdict)];
}

function refusal({ call, error, only }: RefusedCall): Buffer[] {
  if (only === undefined) return rule(call, SECCOMP_RET_ERRNO | error);
  return [
    instruction(jumpIfEqual, call, 4),
    instruction(loadWord, seccomp_data.args.offset + 8 * placeOf(call, only.argument).index),
    instruction(BPF_JMP | BPF_JSET | BPF_K, only.bits, 1),
    instruction(BPF_RET, SECCOMP_RET_ERRNO | error),
    instruction(loadWord, seccomp_data.nr.offset),
  ];
}

function ruleWithZero(
  { call, argument, bits = 0xffff_ffff }: CallArgument,
  ifZero: number,
  otherwise: number,
): Buffer[] {
  return [
    instruction(jumpIfEqual, call, 5),
    instruction(loadWord, seccomp_data.args.offset + 8 * placeOf(call, argument).index),
    instruction(BPF_ALU | BPF_AND | BPF_K, bits),
    ...rule(0, ifZero),
    instruction(BPF_RET, otherwise),
  ];
}

function instruction(code: number, operand: number, skipIfFalse = 0): Buffer {
  return sock_filter.encode({ code, jf: skipIfFalse, k: operand });
}
