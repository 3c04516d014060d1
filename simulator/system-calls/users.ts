/** Asking for and changing the user of a process. */
import { AT_FDCWD, pathAt } from '#simulator/tracer';
import { ERROR } from '../linux.ts';
import type { Ids } from '../machine/users.ts';
import type { Thread } from '../processes/thread.ts';
import { answering, answerMissing, type Handlers, handlers } from './handlers.ts';

const unchanged = -1;

export const userCalls: Handlers = handlers({
  'getuid getgid': (thread) => thread.answer(idsOf(thread)[0]),
  'geteuid getegid setfsuid setfsgid': (thread) => thread.answer(idsOf(thread)[1]),
  'getresuid getresgid': (thread, { realAt, effectiveAt, savedAt }) => {
    for (const [place, at] of [realAt, effectiveAt, savedAt].entries())
      thread.memory.writeInt(at, idsOf(thread)[place] ?? 0);
    thread.answer(0);
  },
  'setuid setgid': (thread, { id }) =>
    change(thread, thread.process.user.isPrivileged ? [id, id, id] : [unchanged, id, unchanged]),
  'setreuid setregid': (thread, { real, effective }) => {
    const [oldReal, oldEffective] = idsOf(thread);
    const keepsSaved = real === unchanged && (effective === unchanged || effective === oldReal);
    change(thread, [real, effective, keepsSaved ? unchanged : effective === unchanged ? oldEffective : effective]);
  },
  'setresuid setresgid': (thread, { real, effective, saved }) => change(thread, [real, effective, saved]),
  getgroups: (thread, { count, listAt }) => {
    const { groups } = thread.process.user;
    if (count !== 0 && count < groups.length) return thread.answer(-ERROR.EINVAL);
    if (count !== 0) thread.memory.write(listAt, new Uint8Array(Uint32Array.from(groups).buffer));
    thread.answer(groups.length);
  },
  setgroups: (thread, { count, listAt }) => {
    if (count < 0 || count > 65_536) return thread.answer(-ERROR.EINVAL);
    const list = thread.memory.read(listAt, 4 * count);
    const groups = Array.from({ length: count }, (_, place) => list.readUInt32LE(4 * place));
    thread.process.user = { ...thread.process.user, groups };
    thread.answer(0);
  },
  // Entry points change their user with `chroot --userspec=NAME /`.
  chroot: (thread, { nameAt }) =>
    pathAt(thread.tid, AT_FDCWD, nameAt) === '/' ? thread.answer(0) : answerMissing(thread, 'chroot', 'EPERM'),
  'capset chown fchown lchown fchownat': answering(0),
});

function kindOf({ callName }: Thread): 'user' | 'group' {
  return callName.endsWith('uid') ? 'user' : 'group';
}

function idsOf(thread: Thread): Ids {
  return thread.process.user[kindOf(thread)];
}

/**
 * Servers check that they cannot become root again. Groups may always change, because a program that keeps its capabilities sets them
 * after its user.
 */
function change(thread: Thread, wanted: Ids): void {
  const { process } = thread;
  const [kind, old] = [kindOf(thread), idsOf(thread)];
  const pick = (place: 0 | 1 | 2): number => (wanted[place] === unchanged ? old[place] : wanted[place]);
  const ids: Ids = [pick(0), pick(1), pick(2)];
  if (kind === 'user' && !process.user.isPrivileged && ids.some((id) => !old.includes(id)))
    return thread.answer(-ERROR.EPERM);
  process.user = { ...process.user, [kind]: ids, ...(kind === 'user' && { isPrivileged: ids.includes(0) }) };
  thread.answer(0);
}
