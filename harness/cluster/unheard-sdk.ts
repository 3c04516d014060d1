import { createReadStream, statSync } from 'node:fs';
import { fileTextOrNull, orElse } from '#foundation';
import type { NodeDriver } from './drivers.ts';
import { nodeProcesses, openPaths } from './node-processes.ts';

const variable = /(^|\0)ANTITHESIS_(SDK_LOCAL_OUTPUT|OUTPUT_DIR)=/;
/** A program with an SDK has the name of a variable. A script may only import the SDK. */
const usesSdk = /ANTITHESIS_(SDK_LOCAL_OUTPUT|OUTPUT_DIR)|\n\s*(from|import) antithesis\b/;
const overlapLength = 64;
/** A larger argument is data. */
const scriptBytesMax = 1 << 20;

/**
 * The name of a running process of a real node whose assertions go nowhere: it has an Antithesis SDK, but neither our library nor the
 * variables, which `su -` and `env -i` clear. Null: there is none.
 */
export async function unheardSdk(driver: Pick<NodeDriver, 'processes'>): Promise<string | null> {
  for (const pid of await nodeProcesses(driver)) {
    const text = (name: string): string | null => fileTextOrNull(`/proc/${pid}/${name}`);
    const environment = text('environ');
    if (environment === null || variable.test(environment) || text('maps')?.includes('libvoidstar') === true) continue;
    const open = [...openPaths(pid).values()];
    // A server may overwrite its variables with its title, after it has opened the file.
    if (open.some((path) => /\/assertions\/(local|sdk)\.jsonl/.test(path))) continue;
    const scripts = (text('cmdline') ?? '')
      .split('\0')
      .map((word) => (word.startsWith('/') ? `/proc/${pid}/root${word}` : `/proc/${pid}/cwd/${word}`))
      .filter(isScript);
    let hasSdk = open.some((path) => /antithesis[^/]*\.jar$|\/antithesis\/.*\.jar$/.test(path));
    for (const path of [...scripts, `/proc/${pid}/exe`]) hasSdk ||= await namesSdk(path).catch(() => false);
    if (hasSdk) return text('comm')?.trim() ?? '';
  }
  return null;
}

function isScript(path: string): boolean {
  const file = orElse(() => statSync(path), null);
  return file !== null && file.isFile() && file.size <= scriptBytesMax;
}

async function namesSdk(path: string): Promise<boolean> {
  let text = '\n';
  for await (const chunk of createReadStream(path, { encoding: 'latin1', highWaterMark: 1 << 20 })) {
    text = `${text.slice(-overlapLength)}${chunk}`;
    if (usesSdk.test(text)) return true;
  }
  return false;
}
