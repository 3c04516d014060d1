/** What a command tells the process that has started it. */

import { WorkerLost } from '#foundation';
import type { SentFinding } from '#harness/judge';
import { sendResult, sendsResults } from '#harness/run';
import type { EndedRun, KnownBug, SystemProfile } from '#interfaces';

/** Sends the `sentence` about an error that has ended a run or the command. */
export async function sendError(error: unknown, sentence: string): Promise<void> {
  if (error instanceof WorkerLost) await sendResult({ kind: 'signal', signal: error.signal });
  await sendResult({ kind: 'error', sentence });
}

/** The systems whose build the parent knows, with their settings. */
const sentBuilds = new Set<string>();

/**
 * Sends the version of a system to the parent process, if it has asked for results. The build of an image may be known only after a run, so
 * a version without one waits for the call with `ended`: the files of the run, or null if it has failed.
 */
export async function sendVersion(profile: SystemProfile, ended?: EndedRun | null): Promise<void> {
  const key = JSON.stringify([profile.source, profile.options]);
  if (!sendsResults() || profile.version === undefined || sentBuilds.has(key)) return;
  const system = await profile.version(ended ?? undefined);
  if (system.build !== undefined) sentBuilds.add(key);
  if (system.build !== undefined || ended !== undefined) await sendResult({ kind: 'system', system });
}

/** The finding with the entry of the definition that covers it. A night reads no definition, so its commands tell it. */
export function withEntry(
  finding: SentFinding,
  { known = [] }: Readonly<{ known?: readonly KnownBug[] }>,
): SentFinding {
  const entries = finding.standing === 'known' ? known.filter((one) => one.fingerprint === finding.fingerprint) : [];
  const [entry] = entries.toSorted((one, other) => (other.until ?? '9').localeCompare(one.until ?? '9'));
  return entry === undefined ? finding : { ...finding, entry };
}
