import { existsSync, readFileSync } from 'node:fs';
import type { CommandOutcome, NodeSettings } from '#cluster-node';
import { OperatingError } from '#foundation';
import { parseQuorumSystem, systemJson } from '#quorums';
import type { SeenTraffic, SlotOfLink } from './seen-traffic.ts';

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

/** The text of the file: a line with the version, then one JSON array per line. */
export function trafficText({ quorums, settings, asked, answered, heard, links, active }: SeenTraffic): string {
  const lines: readonly Line[] = [
    ...(quorums === undefined ? [] : [['quorums', systemJson(quorums)] as const]),
    ...(settings === undefined ? [] : [['settings', settings] as const]),
    ...asked.map(({ atMs, value }): Line => ['asked', atMs, value]),
    ...(answered ?? []).map(({ atMs, value, outcome }): Line => ['answered', atMs, value, outcome]),
    ...[...heard].map(([from, slots]): Line => ['heard', from, slots]),
    ...[...(links ?? [])].map(([from, slots]): Line => ['link', from, slots]),
    ['active', active],
  ];
  return ['{"version":1}', ...lines.map((line) => JSON.stringify(line))].map((line) => `${line}\n`).join('');
}

/** Reads the file; null: there is none. The simulator wrote it, so its lines are not validated. @throws OperatingError RUN_UNREADABLE */
export function readTrafficFile(path: string): SeenTraffic | null {
  if (!existsSync(path)) return null;
  const [head, ...rest] = readFileSync(path, 'utf8').trimEnd().split('\n');
  if (head !== '{"version":1}') {
    throw new OperatingError('RUN_UNREADABLE', `${path} begins with ${head}; this ballotproof reads version 1.`);
  }
  const lines = rest.map((line) => parsedLine(line, path));
  const system = lines.find((line) => line[0] === 'quorums')?.[1];
  const settings = lines.find((line) => line[0] === 'settings')?.[1];
  const links = lines.flatMap((line) => (line[0] === 'link' ? [[line[1], line[2]] as const] : []));
  return {
    ...(system !== undefined && { quorums: parseQuorumSystem(system) }),
    ...(settings !== undefined && { settings }),
    asked: lines.flatMap((line) => (line[0] === 'asked' ? [{ atMs: line[1], value: line[2] }] : [])),
    answered: lines.flatMap((line) =>
      line[0] === 'answered' ? [{ atMs: line[1], value: line[2], outcome: line[3] }] : [],
    ),
    heard: new Map(lines.flatMap((line) => (line[0] === 'heard' ? [[line[1], line[2]] as const] : []))),
    ...(links.length > 0 && { links: new Map(links) }),
    active: lines.flatMap((line) => (line[0] === 'active' ? line[1] : [])),
  };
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
