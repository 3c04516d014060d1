import { readdir, readFile } from 'node:fs/promises';
import { runProgram } from '../disk/run-program.ts';

/** The open-file limit of a process, and its lowest free descriptor. */
export type FileTable = Readonly<{ limit: number; nextFree: number }>;

/** The table of file descriptors of a process of this machine; null: it has ended. */
export async function fileTable(pid: number): Promise<FileTable | null> {
  try {
    const taken = new Set((await readdir(`/proc/${pid}/fd`)).map(Number));
    const limits = await readFile(`/proc/${pid}/limits`, 'utf8');
    let nextFree = 0;
    while (taken.has(nextFree)) nextFree += 1;
    return { limit: Number(/^Max open files\s+(\d+)/m.exec(limits)?.[1] ?? 0), nextFree };
  } catch {
    return null;
  }
}

/** Sets the open-file limit of the process. Open files stay open. */
export async function limitFiles(pid: number, limit: number): Promise<void> {
  await runProgram('prlimit', '--pid', String(pid), `--nofile=${limit}:`);
}
