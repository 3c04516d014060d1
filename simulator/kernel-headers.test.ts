import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { EVENT } from '#simulator/tracer';
import { callName } from '#simulator/tracer/call-numbers';
import * as constants from '#simulator/tracer/constants';
import * as structures from '#simulator/tracer/structures';
import { OPTION } from './network/socket-options.ts';

const headers = `
  elf.h dirent.h fcntl.h link.h net/if.h net/if_arp.h netinet/in.h netinet/tcp.h netinet/udp.h poll.h sched.h signal.h spawn.h
  stddef.h sys/epoll.h sys/ioctl.h sys/mman.h sys/mount.h sys/msg.h sys/personality.h sys/prctl.h sys/procfs.h sys/ptrace.h
  sys/resource.h sys/sem.h sys/signalfd.h sys/socket.h sys/stat.h sys/statfs.h sys/syscall.h sys/sysinfo.h sys/time.h sys/times.h
  sys/timex.h sys/uio.h sys/un.h sys/user.h sys/utsname.h sys/wait.h sys/file.h time.h unistd.h asm/prctl.h asm/processor-flags.h
  linux/aio_abi.h linux/falloc.h linux/filter.h linux/futex.h linux/if.h linux/magic.h linux/netfilter_ipv4.h linux/openat2.h
  linux/rtnetlink.h linux/seccomp.h
`;
/** These are checked against `asm/signal.h`, which cannot be included beside the headers of the C library. */
const ofRawSignals = /\b(?:sigaction|SA_RESTORER)\b/;
/** What older headers lack. It is checked where they have it. */
const newer = /^(?:__NR_\w+|RWF_NOAPPEND|FUTEX_LOCK_PI2)\b/;

test('the constants, the structures and the numbers of the calls are those of the C headers', () => {
  const facts = [...constantFacts(), ...structureFacts(), ...callFacts()];
  expect(facts.length).toBeGreaterThan(1000);
  expect(
    complaints(
      headers,
      facts.filter((fact) => !ofRawSignals.test(fact)),
    ),
  ).toBe('');
  expect(
    complaints(
      'stddef.h asm/signal.h',
      facts.filter((fact) => ofRawSignals.test(fact)),
    ),
  ).toBe('');
});

test('a wrong number is noticed', () => {
  expect(complaints('poll.h', ['POLLIN == 2'])).toContain('POLLIN == 2');
});

function constantFacts(): readonly string[] {
  const equal = (prefix: string, table: object): readonly string[] =>
    Object.entries(table).flatMap(([name, value]) =>
      typeof value === 'number' && name !== 'NONE' ? `${prefix}${name} == ${value}` : [],
    );
  const options = Object.entries(OPTION).flatMap(([name, option]) => {
    const [level, number] = option.split('/');
    return [`${name} == ${number}`, `SOL_${levelOf(name)} == ${level}`];
  });
  return [...equal('', constants), ...equal('SIG', constants.SIGNAL), ...equal('PTRACE_EVENT_', EVENT), ...options];
}

function levelOf(option: string): string {
  if (option === 'SO_ORIGINAL_DST') return 'IP';
  return option.startsWith('SO_') ? 'SOCKET' : option.slice(0, option.indexOf('_'));
}

function structureFacts(): readonly string[] {
  const { Field, REGISTER, ...declared } = structures;
  const fieldFacts = (
    type: string,
    name: string,
    { offset, size }: Readonly<{ offset: number; size: number }>,
  ): readonly string[] => [`offsetof(${type}, ${name}) == ${offset}`, `sizeof(((${type} *)0)->${name}) == ${size}`];
  return [
    ...Object.entries(REGISTER).flatMap(([name, offset]) =>
      fieldFacts('struct user_regs_struct', name, { offset, size: 8 }),
    ),
    ...Object.entries(declared).flatMap(([name, structure]) => {
      const type = /^Elf64_|_t$/.test(name) ? name : `struct ${name}`;
      const fields = Object.entries(structure).flatMap(([key, field]) =>
        field instanceof Field ? fieldFacts(type, key, field) : [],
      );
      return [`sizeof(${type}) == ${structure.sizeof}`, ...fields];
    }),
  ];
}

function callFacts(): readonly string[] {
  const names = Array.from({ length: 512 }, (_, call) => callName(call));
  return names.flatMap((name, call) => (name === `number ${call}` ? [] : `__NR_${name} == ${call}`));
}

/** What the compiler says about the facts, which are conditions in C. */
function complaints(included: string, facts: readonly string[]): string {
  const input = [
    ...included
      .trim()
      .split(/\s+/)
      .map((header) => `#include <${header}>`),
    '#ifndef sigev_notify_thread_id\n#define sigev_notify_thread_id _sigev_un._tid\n#endif',
    ...facts.map((fact) => {
      const assertion = `_Static_assert(${fact}, "${fact}");`;
      const name = newer.exec(fact)?.[0];
      return name === undefined ? assertion : `#ifdef ${name}\n${assertion}\n#endif`;
    }),
  ].join('\n');
  const { error, stderr } = spawnSync('cc', ['-D_GNU_SOURCE', '-fsyntax-only', '-w', '-x', 'c', '-'], {
    input,
    encoding: 'utf8',
  });
  return error?.message ?? stderr;
}
