import { architectureText, shellQuoted, UsageError } from '#foundation';
import { type RunFiles, readSimulationRecord } from '#harness/stored';

/** The architecture of a simulated run of a definition, if this machine has another one. Otherwise null. */
export function otherArchitecture(files: RunFiles): string | null {
  const record = readSimulationRecord(files);
  return record === null || record.architecture === process.arch ? null : record.architecture;
}

/** `what`: a command or an option that needs an exact repetition. @throws UsageError */
export function refuseOtherArchitecture(files: RunFiles, what: string): void {
  const other = otherArchitecture(files);
  if (other === null) return;
  throw new UsageError(
    `${what} needs a run that repeats on ${architectureText(process.arch)}, and this one was made on ${architectureText(other)}. Run "ballotproof replay ${shellQuoted(files.directory)}", and use the local run that it prints.`,
  );
}
