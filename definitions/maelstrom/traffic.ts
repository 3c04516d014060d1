import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { readJson, writeJson } from '#harness/run';
import type { MaelstromSettings } from './maelstrom-settings.ts';

/** `servers`: the messages that have no client at either end. `dropped`: by partitions. */
export type MessageCounts = Record<'clients' | 'servers', Record<'sent' | 'received' | 'dropped', number>>;

/** The file of a run for `--log-net-send` and `--log-net-recv`. */
export const networkLogName = 'network.log';
const countsName = 'network.json';
const blockLength = 2 ** 20;

/** Counts the messages of a run, and logs them if that was asked for. */
export class Traffic {
  readonly #counts: MessageCounts = {
    clients: { sent: 0, received: 0, dropped: 0 },
    servers: { sent: 0, received: 0, dropped: 0 },
  };
  readonly #directory: string;
  readonly #logs: MaelstromSettings['logs'];
  #lines = '';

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

  store(): void {
    if (this.#lines !== '') this.#flush();
    writeJson(join(this.#directory, countsName), this.#counts);
  }

  #flush(): void {
    appendFileSync(join(this.#directory, networkLogName), this.#lines);
    this.#lines = '';
  }
}

/** Null: the controller of the run was killed. @throws OperatingError RUN_UNREADABLE */
export function storedCounts(directory: string): MessageCounts | null {
  return (readJson(join(directory, countsName)) ?? null) as MessageCounts | null;
}
