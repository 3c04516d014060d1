import { join } from 'node:path';
import { readJson } from '#foundation';
import { storeJson, storeText } from '#harness/stored';
import type { MaelstromSettings } from './maelstrom-settings.ts';

/** `servers`: the messages that have no client at either end. `dropped`: by partitions. */
export type MessageCounts = Record<'clients' | 'servers', Record<'sent' | 'received' | 'dropped', number>>;

/** `hint`: why a node may not have answered. */
export type StoredTraffic = MessageCounts & Readonly<{ hint: string | null }>;

/** The file of a run for `--log-net-send` and `--log-net-recv`. */
export const networkLogName = 'network.log';
const countsName = 'network.json';
const blockLength = 2 ** 20;
const storm = { messages: 20_000, perRequest: 2000 } as const;

/** Counts the messages of a run, and logs them if that was asked for. */
export class Traffic {
  readonly #counts: MessageCounts = {
    clients: { sent: 0, received: 0, dropped: 0 },
    servers: { sent: 0, received: 0, dropped: 0 },
  };
  readonly #directory: string;
  readonly #logs: MaelstromSettings['logs'];
  #lines = '';
  #isStormy = false;

  constructor(directory: string, logs: MaelstromSettings['logs']) {
    this.#directory = directory;
    this.#logs = logs;
  }

  note(event: keyof MessageCounts['clients'], group: keyof MessageCounts, line: string): void {
    this.#counts[group][event] += 1;
    if (event === 'sent' && this.#logs.send) this.#lines += `send ${line}\n`;
    if (event === 'received' && this.#logs.recv) this.#lines += `recv ${line}\n`;
    if (this.#lines.length > blockLength) this.#flush();
  }

  /** True once, when the messages between servers have got out of proportion. */
  beginsStorm(): boolean {
    const { clients, servers } = this.#counts;
    if (this.#isStormy || servers.sent < Math.max(storm.messages, (storm.perRequest * clients.sent) / 2)) return false;
    return (this.#isStormy = true);
  }

  store(hint: string | null): void {
    if (this.#lines !== '') this.#flush();
    storeJson(join(this.#directory, countsName), { ...this.#counts, hint });
  }

  #flush(): void {
    storeText(join(this.#directory, networkLogName), this.#lines, { flag: 'a' });
    this.#lines = '';
  }
}

/** Null: the controller of the run was killed. @throws OperatingError RUN_UNREADABLE */
export function storedTraffic(directory: string): StoredTraffic | null {
  return (readJson(join(directory, countsName)) ?? null) as StoredTraffic | null;
}
