import { fileTextOrNull } from '#foundation';
import type { Place } from '#interfaces';
import { printPlace } from '#nemesis';
import type { Host } from '../machine/host.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';

const taken = new WeakMap<Host, Set<string>>();

/** Whether the server changes its disk at this place for the first time. So each crash of a series lets a start get one step further. */
export function takesNewChange(thread: Thread, place: Place): boolean {
  if (place.kind !== 'call' || place.call === 'open' || place.call === 'read') return false;
  const places = taken.get(thread.host) ?? new Set();
  if (places.has(printPlace(place)) || isPreparing(commandLines(thread.process))) return false;
  taken.set(thread.host, places.add(printPlace(place)));
  return true;
}

/**
 * A shell may prepare the data with a tool such as `initdb` before it becomes the server. Nobody expects that to survive a crash. `lineage`
 * has the command line of a process, then that of its parent, and so on.
 */
export function isPreparing(lineage: readonly (readonly string[])[]): boolean {
  const shells = lineage.slice(lineage.findLastIndex(([program = '']) => !/(?:^|\/)(?:a|ba|da)?sh$/.test(program)) + 1);
  const mayExec = (words: readonly string[]): boolean =>
    !words.includes('-c') || words.some((word) => /\bexec\s/.test(word));
  return shells.length === lineage.length || shells.some(mayExec);
}

function commandLines({ pid, parent }: Process): readonly (readonly string[])[] {
  const own = (fileTextOrNull(`/proc/${pid}/cmdline`) ?? '').split('\0');
  return parent === null ? [own] : [own, ...commandLines(parent)];
}
