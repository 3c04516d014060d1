import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileTextOrNull, hasProc, readProcessStat } from '#foundation';
import { directoryVariable } from './owned-processes.ts';

/** The processes of runs in `store` whose controller is gone: their parent is the init process. */
export function orphans(store: string): readonly number[] {
  if (!hasProc()) return [];
  const beginning = `${directoryVariable}=${resolve(store)}/`;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => {
      const variables = fileTextOrNull(`/proc/${pid}/environ`)?.split('\0') ?? [];
      return variables.some((variable) => variable.startsWith(beginning)) && readProcessStat(pid)?.parentPid === 1;
    });
}
