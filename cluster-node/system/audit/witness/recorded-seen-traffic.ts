import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type DecodedInputs, decodeInputs, InputsDamage, inputsDirectory } from '#cluster-node';
import type { CollectedNode } from '#interfaces';
import { type NodeTraffic, type SeenTraffic, TrafficCollector } from './seen-traffic.ts';
import { readTrafficFile, trafficFile } from './seen-traffic-file.ts';

/**
 * Reads each node's observations: from the file of a simulated node, or from the recorded inputs of a real one. Nodes without either are
 * left out. `disksLose`: faults destroyed data that real nodes had recorded.
 */
export function readTraffic(
  files: readonly CollectedNode[],
  { nodes: names, disksLose }: Readonly<{ nodes: readonly string[]; disksLose: boolean }>,
): readonly NodeTraffic[] {
  return files.flatMap(({ node, trace, journal }): readonly NodeTraffic[] => {
    const simulated = trace === null ? null : readTrafficFile(join(dirname(trace), trafficFile));
    if (simulated !== null) return [{ node, clock: 'run', isWhole: true, hasAllLives: true, lives: [simulated] }];
    const inputs = journal === null ? [] : inputsIn(join(dirname(journal), inputsDirectory));
    if (inputs.length === 0) return [];
    const lives = inputs.flatMap((life) => (life === null ? [] : [sightingsOf(life, names)]));
    // a node drops the records of its first incarnations when they take too much space
    const hasAllLives = !disksLose && !inputs.includes(null) && lives.some(({ incarnation }) => incarnation === 1);
    const isWhole = hasAllLives && inputs.every((life) => life?.end === 'whole');
    return [{ node, clock: 'process', isWhole, hasAllLives, lives }];
  });
}

/** The recorded inputs of each incarnation. Null: the file is damaged, or the incarnation ended before it wrote anything. */
function inputsIn(directory: string): readonly (DecodedInputs | null)[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory).map((name) => {
    try {
      return decodeInputs(readFileSync(join(directory, name)));
    } catch (error) {
      if (error instanceof InputsDamage) return null;
      throw error;
    }
  });
}

function sightingsOf({ incarnation, batches }: DecodedInputs, names: readonly string[]): SeenTraffic {
  const seen = new TrafficCollector();
  for (const { nowMs, events } of batches) {
    seen.active(nowMs);
    for (const event of events) {
      if (event === 'own message') continue;
      if (event.kind === 'command') seen.asked(nowMs, event.value);
      else if (event.kind === 'message') seen.heard(nowMs, names[event.from] ?? '');
    }
  }
  return { incarnation, ...seen.traffic({ hasAnswers: false }) };
}
