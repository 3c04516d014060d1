import type { Op } from '#checker';

/** The event that tells a generator to replace `key` with a new one. It is not a line of the history. */
export function retirement(key: string): Op {
  return { index: -1, timeNs: 0, process: 'nemesis', type: 'info', f: 'retire', key, value: null };
}

/** The place in `keys` of the key that `event` retires; -1: there is none. */
export function retiredPlace(event: Op, keys: () => readonly string[]): number {
  return event.process === 'nemesis' && event.f === 'retire' ? keys().indexOf(String(event.key)) : -1;
}
