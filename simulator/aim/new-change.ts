import { fileTextOrNull } from '#foundation';
import type { Place } from '#interfaces';
import { printPlace } from '#nemesis';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';

const taken = new WeakMap<Host, Set<string>>();

/** Whether the server changes its disk at this place for the first time. So each crash of a series lets a start get one step further. */
export function takesNewChange(thread: Thread, place: Place): boolean {
  if (place.kind !== 'call' || place.call === 'open' || place.call === 'read') return false;
  const places = taken.get(thread.host) ?? new Set();
  if (places.has(printPlace(place)) || isPreparing(thread)) return false;
  taken.set(thread.host, places.add(printPlace(place)));
  return true;
}

/** A shell may prepare the data with a tool such as `initdb` before it becomes the server. Nobody expects that to survive a crash. */
function isPreparing({ host, process }: Thread): boolean {
  const main = host.main ?? process;
  const [program = '', ...words] = (fileTextOrNull(`/proc/${main.pid}/cmdline`) ?? '').split('\0');
  if (!/(?:^|\/)(?:a|ba|da)?sh$/.test(program)) return false;
  return process === main || !words.includes('-c') || words.some((word) => /\bexec\s/.test(word));
}
