import { architecture, architectures } from './architecture/index.ts';

/** From 424 on, all architectures have the same numbers. */
const later = `
pidfd_send_signal io_uring_setup io_uring_enter io_uring_register open_tree move_mount fsopen fsconfig fsmount fspick pidfd_open clone3
close_range openat2 pidfd_getfd faccessat2 process_madvise epoll_pwait2 mount_setattr quotactl_fd landlock_create_ruleset
landlock_add_rule landlock_restrict_self memfd_secret process_mrelease futex_waitv set_mempolicy_home_node cachestat fchmodat2
map_shadow_stack futex_wake futex_wait futex_requeue
`;
const firstLater = 424;

const names = callNamesOf(architecture.calls);
const numbers: ReadonlyMap<string, number> = new Map([...names].map(([call, name]) => [name, call]));
const anywhere: ReadonlySet<string> = new Set(Object.values(architectures).flatMap(({ calls }) => wordsOf(calls)));

/** All names by their numbers, for the `calls` of an architecture. */
export function callNamesOf(calls: string): ReadonlyMap<number, string> {
  return new Map([
    ...wordsOf(calls).flatMap((name, call) => (name === '-' ? [] : [[call, name] as const])),
    ...wordsOf(later).map((name, at) => [firstLater + at, name] as const),
  ]);
}

/** The number of a system call that every architecture has. @throws if there is none with that name */
export function callNumber(name: string): number {
  const call = numbers.get(name);
  if (call === undefined) throw new Error(`there is no system call "${name}"`);
  return call;
}

/** The numbers of the system calls that `text` lists. Those that only another architecture has, such as `open` on arm64, are left out. */
export function callNumbers(text: string): readonly number[] {
  return wordsOf(text).flatMap((name) => (anywhere.has(name) && !numbers.has(name) ? [] : callNumber(name)));
}

/** The numbers of the system calls that `text` lists, by their names. */
export function callTable<Text extends string>(text: Text): Readonly<Record<Words<Text>, number>> {
  return Object.fromEntries(wordsOf(text).map((name) => [name, callNumber(name)])) as Record<Words<Text>, number>;
}

export function callName(call: number): string {
  return names.get(call) ?? `number ${call}`;
}

/** The words of a text, as a union. */
export type Words<Text extends string> = Text extends `${infer Line}\n${infer Rest}`
  ? Words<Line> | Words<Rest>
  : Text extends `${infer Word} ${infer Rest}`
    ? Words<Word> | Words<Rest>
    : Exclude<Text, ''>;

function wordsOf(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}
