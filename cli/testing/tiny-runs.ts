import { join } from 'node:path';
import { runTest, type TestOptions } from '#api/run';
import { readSimulationRecord, runFiles, type SimulationRecord } from '#harness/stored';
import type { TinyStore } from './tiny-store.ts';

const faults = [
  'kill,pause',
  'power,disk',
  'clock,disk:torn,disk:flipped',
  'crash,delay,error',
  'stall,starve,restart',
];

/** A short simulated run in this process, so that it may get a warm supervisor. The seed also chooses the faults. */
export async function tinyRun(
  { folder }: TinyStore,
  options: TestOptions & Readonly<{ system: string; seed: number }>,
): Promise<SimulationRecord & Readonly<{ directory: string }>> {
  const { directory } = await runTest({
    environment: 'sim',
    store: join(folder, 'store'),
    nemesis: faults[options.seed % faults.length] ?? '',
    timeLimit: 3,
    nemesisInterval: 1,
    rate: 30,
    ...options,
  });
  const record = readSimulationRecord(runFiles(directory));
  if (record === null) throw new Error(`${directory} has no record of its simulation`);
  return { ...record, directory };
}
