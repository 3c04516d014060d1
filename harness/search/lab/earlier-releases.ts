/** Reads from the sentences of earlier releases what later ones store as fields. */

import type { LeaderSpan } from '#harness/stored';
import type { AuditFinding } from '#interfaces';

/** Whether a finding is about a crash in a log. Without `lines`, only its row says so. */
export function isInLog({ lines, row }: AuditFinding): boolean {
  return lines !== undefined || row.endsWith(' in a log');
}

/** The node that led. Its name begins the text. */
export function leaderOfSpan({ node, text }: LeaderSpan): string | undefined {
  return node ?? text.split(' ')[0];
}
