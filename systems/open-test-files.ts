import { type LookPlace, loadSetUp } from '#definitions';
import type { OpenTestFile, TestFileRequest } from '#harness/search';
import { commitSystem } from './commit-system.ts';
import { controller } from './load-definition.ts';
import { loadSystem } from './load-system.ts';
import type { SystemChange } from './retested-systems.ts';
import { settledKeys } from './settled-keys.ts';

/**
 * Test files with their systems. `clientsOf`: the definition whose clients and checks they get (default: their own). Starts nothing but a
 * look at `place`. @throws UsageError for the first wrong file
 */
export async function openTestFiles(
  paths: readonly string[],
  change: SystemChange & Readonly<{ clientsOf?: string | undefined }>,
  place?: LookPlace,
): Promise<readonly OpenTestFile[]> {
  const { openTestFile } = await import('./test-file-parts.ts'); // few commands need it
  const files: OpenTestFile[] = [];
  const looks = new Map<string, ReturnType<typeof settledKeys>>();
  const load: TestFileRequest['load'] = async (source, environment, setUp, set = {}) => {
    // A set-up whose services are named is not started, so it needs no store and says nothing.
    if (setUp !== undefined)
      return loadSetUp(
        { antithesis: source, services: setUp.services, allow: setUp.allow ?? [] },
        { controller, environment, store: '', say: () => undefined },
      );
    const key = `${environment} ${source}`;
    if (place !== undefined && !looks.has(key)) looks.set(key, settledKeys(source, { ...place, environment }));
    const [settled, { clientsOf }] = [await looks.get(key), change];
    return clientsOf === undefined ? loadSystem(source, settled) : commitSystem(source, clientsOf, { set, settled });
  };
  for (const path of paths) files.push(await openTestFile(path, { ...change, load }));
  return files;
}
