import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from './operating-error.ts';

/** Refuses an output file in a missing folder before the work starts, so that no result is lost. @throws UsageError */
export function refuseWithoutFolder(option: string, file: string | undefined): void {
  if (file !== undefined && !existsSync(dirname(file)))
    throw new UsageError(`${option} ${file}: there is no folder ${dirname(file)}.`);
}
