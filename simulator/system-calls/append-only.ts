import { places } from '../places.ts';

/** The path of a descriptor begins with the root of its node. */
const sdkOutput = new RegExp(`${places.run}/nodes/[^/]+/assertions/[^/]+/\\w+\\.jsonl$`);

/**
 * Whether the file is one to which the programs of an Antithesis set-up write their assertions. Most SDKs empty it when they start, which
 * would hide the failures of earlier programs. So it only grows.
 */
export function isAppendOnly(path: string): boolean {
  return sdkOutput.test(path);
}
