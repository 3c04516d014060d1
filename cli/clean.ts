import { exitStatus } from '#foundation';
import { engineWithVirtualRuns, findLeftOvers, removeAbandonedCheckouts, removeAllLeftOvers } from '#harness/cluster';
import { removePassedOfNights } from '#harness/nightly';
import { inController } from './in-controller.ts';

/** Cleans up after killed runs. Live runs are not touched. Returns 254 if the engine has failed, and 255 if something else could not be removed. */
export async function cleanCommand({
  store,
  passed = false,
}: Readonly<{ store: string; passed?: boolean }>): Promise<number> {
  const tell = (line: string): void => void process.stdout.write(`${line}\n`);
  if (passed) tell(`passed runs and hunts removed: ${removePassedOfNights(store, tell)}`);
  const engine = await engineWithVirtualRuns();
  if (engine !== null) {
    // The controller has another temporary folder.
    const { failures } = await removeAbandonedCheckouts(tell);
    return (await inController(engine, ['clean', '--store', store])) || (failures === 0 ? 0 : exitStatus.failed);
  }
  const { removed, failures, hasEngineFailed } = await removeAllLeftOvers({ store, isThorough: true, say: tell });
  if (removed > 0) tell(`${removed} ${removed === 1 ? 'leftover' : 'leftovers'} removed`);
  else if (failures === 0 && !passed) tell('nothing to clean up');
  const left = await findLeftOvers(store);
  for (const what of left) tell(`left over from a killed run: ${what}`);
  if (hasEngineFailed) return exitStatus.usage;
  return failures === 0 && left.length === 0 ? 0 : exitStatus.failed;
}
