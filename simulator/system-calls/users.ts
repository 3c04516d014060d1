/** Asking for and changing the user of a process. */
import { type Arguments, pathAt } from '#simulator/tracer';
import { AT_FDCWD, ERRNO } from '#simulator/tracer/constants';
import type { Ids } from '../machine/users.ts';
import type { Thread } from '../processes/thread.ts';
import { answering, answerMissing, type Handler, type Handlers, handlers } from './handlers.ts';

type Kind = 'user' | 'group';

const unchanged = -1;

export const userCalls: Handlers = handlers({
  getuid: getId('user', 0),
  getgid: getId('group', 0),
  'geteuid setfsuid': getId('user', 1),
  'getegid setfsgid': getId('group', 1),
  getresuid: getIds('user'),
  getresgid: getIds('group'),
  setuid: setId('user'),
  setgid: setId('group'),
  setreuid: setRealAndEffective('user'),
  setregid: setRealAndEffective('group'),
  setresuid: (thread, { real, effective, saved }) => change(thread, 'user', [real, effective, saved]),
  setresgid: (thread, { real, effective, saved }) => change(thread, 'group', [real, effective, saved]),
  getgroups: (thread, { count, listAt }) => {
    const { groups } = thread.process.user;
    if (count !== 0 && count < groups.length) return thread.answer(-ERRNO.EINVAL);
    if (count !== 0) thread.memory.write(listAt, new Uint8Array(Uint32Array.from(groups).buffer));
    thread.answer(groups.length);
  },
  setgroups: (thread, { count, listAt }) => {
    if (count < 0 || count > 65_536) return thread.answer(-ERRNO.EINVAL);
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

/** `place`: in `Ids`. */
function getId(kind: Kind, place: 0 | 1): Handler<unknown> {
  return (thread) => thread.answer(thread.process.user[kind][place]);
}

function getIds(kind: Kind): Handler<Arguments<'getresuid'>> {
  return (thread, { realAt, effectiveAt, savedAt }) => {
    for (const [place, at] of [realAt, effectiveAt, savedAt].entries())
      thread.memory.writeInt(at, thread.process.user[kind][place] ?? 0);
    thread.answer(0);
  };
}

function setId(kind: Kind): Handler<Arguments<'setuid'>> {
  return (thread, { id }) =>
    change(thread, kind, thread.process.user.isPrivileged ? [id, id, id] : [unchanged, id, unchanged]);
}

function setRealAndEffective(kind: Kind): Handler<Arguments<'setreuid'>> {
  return (thread, { real, effective }) => {
    const [oldReal, oldEffective] = thread.process.user[kind];
    const keepsSaved = real === unchanged && (effective === unchanged || effective === oldReal);
    change(thread, kind, [
      real,
      effective,
      keepsSaved ? unchanged : effective === unchanged ? oldEffective : effective,
    ]);
  };
}

/**
 * Servers check that they cannot become root again. Groups may always change, because a program that keeps its capabilities sets them
 * after its user.
 */
function change(thread: Thread, kind: Kind, wanted: Ids): void {
  const { process } = thread;
  const old = process.user[kind];
  const pick = (place: 0 | 1 | 2): number => (wanted[place] === unchanged ? old[place] : wanted[place]);
  const ids: Ids = [pick(0), pick(1), pick(2)];
  if (kind === 'user' && !process.user.isPrivileged && ids.some((id) => !old.includes(id)))
    return thread.answer(-ERRNO.EPERM);
  process.user = { ...process.user, [kind]: ids, ...(kind === 'user' && { isPrivileged: ids.includes(0) }) };
  thread.answer(0);
}
