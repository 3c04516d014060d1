import { readFileSync } from 'node:fs';
import { paxosContact, paxosLaunch } from '#cluster-node/system';
import { majorities } from '#definitions';
import type { System } from '#interfaces';
import { equalNodes } from '#nemesis';

/** `broken` exits immediately, `sick` is never healthy, `stubborn` ignores SIGTERM. */
export type Behaviour = 'broken' | 'sick' | 'stubborn';

const source = readFileSync(new URL('./stand-in-node.ts', import.meta.url), 'utf8');

/** Nodes that only send each other messages and answer requests. Some may misbehave. */
export function standInSystem(nodes: readonly string[], behaviours: Readonly<Record<string, Behaviour>> = {}): System {
  return {
    name: 'stand-in',
    ...equalNodes(nodes),
    quorums: majorities(nodes.length),
    ...paxosContact,
    ...paxosLaunch(({ node, installation, dataDirectory, host, ports, peers }) => ({
      file: installation.node,
      args: [
        '--input-type=module-typescript',
        '--eval', // needs no file, so it also works in a container
        source,
        '--',
        `--node=${node}`,
        `--data=${dataDirectory}`,
        `--listen=${JSON.stringify({ host, ...ports })}`,
        `--peers=${JSON.stringify(peers)}`,
        `--behaviour=${behaviours[node] ?? ''}`,
      ],
    })),
  };
}
