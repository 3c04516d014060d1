/** Set for a hunt in a night: the fingerprints that the suite lists as known, between commas. */
export const knownVariable = 'BALLOTPROOF_KNOWN';

/** The fingerprints of the findings after which this hunt goes on. */
export function knownFindings(): readonly string[] {
  return (process.env[knownVariable] ?? '').split(',').filter((fingerprint) => fingerprint !== '');
}
