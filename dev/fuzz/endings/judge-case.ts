import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Ending } from './law.ts';

/** The result of a case. */
export type Judged = Readonly<{
  /** `at stake`: a failure was announced, and the disturbance hit a working command. Only such a case tests the whole law. */
  effect: 'at stake' | 'correct store' | 'not announced' | 'too late';
  breaches: readonly string[];
  statuses: readonly Ending['status'][];
  cpuSeconds: number;
  /** The folder of a broken case, with `log.txt` and `store-copy`. */
  folder?: string;
}>;

/** Performs the case of a seed in mount and pid namespaces of its own. `stores`: the folder of `buildStores`. */
export async function judgeCase(
  seed: number,
  { checkout, stores }: Readonly<{ checkout: string; stores: string }>,
): Promise<Judged> {
  const folder = mkdtempSync(join(tmpdir(), `ballotproof-ending-${seed}-`));
  const cache = join(stores, 'cache');
  cpSync(stores, folder, { recursive: true, filter: (path) => path !== cache });
  mkdirSync(join(folder, 'tmp'));
  const env = {
    TMPDIR: join(folder, 'tmp'),
    XDG_CACHE_HOME: cache,
    NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'),
    NO_COLOR: '1',
  };
  const namespaces = [
    ...(process.getuid?.() === 0 ? [] : ['--map-root-user']),
    '--pid',
    '--kill-child',
    '--mount-proc',
  ];
  // The shell stays as process 1, and reaps orphans. Its end kills all other processes.
  const program = ['sh', '-c', '"$@"; exit', 'sh', process.execPath, join(import.meta.dirname, 'in-namespace.ts')];
  const { stdout } = await execa('unshare', [...namespaces, ...program, checkout, String(seed)], {
    cwd: folder,
    env,
    killSignal: 'SIGKILL',
  });
  const judged = JSON.parse(stdout) as Judged;
  if (judged.breaches.length > 0) return { ...judged, folder };
  rmSync(folder, { recursive: true });
  return judged;
}
