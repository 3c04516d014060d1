import { readdir, readFile } from 'node:fs/promises';
import { runProgram } from './disk/run-program.ts';

/** The open-file limit of a process, and its lowest free descriptor. */
export type FileTable = Readonly<{ limit: number; nextFree: number }>;

export interface FileTables {
  /** Null: the process has ended. */
  of(pid: number): Promise<FileTable | null>;
  /** Open files stay open. */
  limit(pid: number, limit: number): Promise<void>;
}

/** Of the processes of this machine. */
export const machineFileTables: FileTables = { of: fileTable, limit: limitFiles };

async function fileTable(pid: number): Promise<FileTable | null> {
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

async function limitFiles(pid: number, limit: number): Promise<void> {
  await runProgram('prlimit', '--pid', String(pid), `--nofile=${limit}:`);
}
