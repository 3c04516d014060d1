import { existsSync } from 'node:fs';
import { type CommandOutcome, fileLines, type NodeSettings } from '#cluster-node';
import { OperatingError } from '#foundation';
import { parseQuorumSystem, systemJson } from '#quorums';
import { PackedList, type RowCodec } from '../../packed-list.ts';
import type { Answered, Asked, SeenTraffic, SlotOfLink } from './seen-traffic.ts';

/** The name of the file in the directory of a simulated node. */
export const trafficFile = 'sightings.jsonl';

type Line =
  | readonly ['asked', atMs: number, value: string]
  | readonly ['answered', atMs: number, value: string, outcome: CommandOutcome]
  | readonly ['heard', from: string, slots: readonly number[]]
  | readonly ['link', from: string, slots: readonly SlotOfLink[]]
  | readonly ['active', slots: readonly number[]]
  | readonly ['quorums', system: unknown]
  | readonly ['settings', settings: NodeSettings];

/** The first line of the file. */
export const trafficHead = '{"version":1}';

/** The lines for one span of time, each with a JSON array. The file has one or more spans, which share no time slot. */
export function trafficText({ quorums, settings, asked, answered, heard, links, active }: SeenTraffic): string {
  const lines: readonly Line[] = [
    ...(quorums === undefined ? [] : [['quorums', systemJson(quorums)] as const]),
    ...(settings === undefined ? [] : [['settings', settings] as const]),
    ...Array.from(asked, ({ atMs, value }): Line => ['asked', atMs, value]),
    ...Array.from(answered ?? [], ({ atMs, value, outcome }): Line => ['answered', atMs, value, outcome]),
    ...[...heard].map(([from, slots]): Line => ['heard', from, slots]),
    ...[...(links ?? [])].map(([from, slots]): Line => ['link', from, [...slots]]),
    ['active', active],
  ];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Reads the file; null: there is none. The simulator wrote it, so its lines are not validated. @throws OperatingError RUN_UNREADABLE */
export function readTrafficFile(path: string): SeenTraffic | null {
  if (!existsSync(path)) return null;
  let started: Pick<SeenTraffic, 'quorums' | 'settings'> = {};
  const heard = new Map<string, number[]>();
  const links = new Map<string, PackedList<SlotOfLink>>();
  const active: number[] = [];
  for (const line of linesOf(path)) {
    if (line[0] === 'quorums') started = { quorums: parseQuorumSystem(line[1]), ...started };
    else if (line[0] === 'settings') started = { settings: line[1], ...started };
    else if (line[0] === 'active') for (const slot of line[1]) active.push(slot);
    else if (line[0] === 'heard') heard.set(line[1], (heard.get(line[1]) ?? []).concat(line[2]));
    else if (line[0] === 'link') {
      const slots = links.get(line[1]) ?? new PackedList(slotRows);
      links.set(line[1], slots);
      for (const slot of line[2]) slots.push(slot);
    }
  }
  return {
    ...started,
    asked: { [Symbol.iterator]: () => askedIn(path) },
    answered: { [Symbol.iterator]: () => answeredIn(path) },
    heard,
    ...(links.size > 0 && { links }),
    active,
  };
}

const slotRows: RowCodec<SlotOfLink> = {
  rowOf: (slot) => slot,
  itemOf: ([slot = 0, messages = 0, suffered = 0]) => [slot, messages, suffered],
};

function* askedIn(path: string): Generator<Asked> {
  for (const line of linesOf(path, 'asked')) if (line[0] === 'asked') yield { atMs: line[1], value: line[2] };
}

function* answeredIn(path: string): Generator<Answered> {
  for (const line of linesOf(path, 'answered'))
    if (line[0] === 'answered') yield { atMs: line[1], value: line[2], outcome: line[3] };
}

/** Lines that lack the word `wanted` are not parsed. */
function* linesOf(path: string, wanted = ''): Generator<Line> {
  let isFirst = true;
  for (const lines of fileLines(path)) {
    for (const line of lines) {
      if (isFirst && line !== trafficHead)
        throw new OperatingError('RUN_UNREADABLE', `${path} begins with ${line}; this ballotproof reads version 1.`);
      if (!isFirst && line !== '' && line.includes(wanted)) yield parsedLine(line, path);
      isFirst = false;
    }
  }
}

function parsedLine(line: string, path: string): Line {
  try {
    const parsed: unknown = JSON.parse(line);
    if (Array.isArray(parsed)) return parsed as unknown as Line;
  } catch {
    // reported below, like any other damage
  }
  throw new OperatingError('RUN_UNREADABLE', `${path} is damaged: ${line.slice(0, 60)}`);
}
