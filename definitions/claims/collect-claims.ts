import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { cutSecrets, distinctHider, errorMessage, hiddenSecrets, type Secrets } from '#foundation';
import { storeStream } from '#harness/stored';
import type { NodeOutput } from '#interfaces';
import { type CheckedClaim, type Claim, checkedClaim, MalformedClaim } from './claim.ts';
import { jsonClaims } from './json-claims.ts';

/** Turns a line of a node into its claims; null or undefined: it has none. */
export type ClaimParser = (line: string) => Claim | readonly Claim[] | null | undefined;

/** A line of a stored file of claims. After a `replacement` the node is a new member without data. */
export type StoredClaim =
  | CheckedClaim
  | Readonly<{ event: 'restart' }>
  | Readonly<{ event: 'replacement' }>
  | Readonly<{ event: 'malformed'; problem: string }>;

export type ClaimReading = Readonly<{
  /** Null: claims are JSON. */
  parse: ClaimParser | null;
  /** The name by which the nodes call each node, if the definition gives it. */
  ids: ReadonlyMap<string, string>;
  /** The nodes that never vote (default: none). */
  proposers?: readonly string[] | undefined;
  secrets: Secrets;
}>;

/** A claim, and whether a kill may have cut its line. */
type Found = Readonly<{ claim: StoredClaim; mayBeTorn: boolean }>;

/** Writes the claims of each node to `claims/NODE.jsonl` in `directory`, with the run's names of the nodes. Returns the paths by node. */
export async function collectClaims(
  outputs: readonly NodeOutput[],
  directory: string,
  reading: ClaimReading,
): Promise<ReadonlyMap<string, string>> {
  const found = new Map(outputs.map((output) => [output.node, [...claimsIn(output, reading)]]));
  const whole = new Set<string>();
  for (const claims of found.values())
    for (const { claim, mayBeTorn } of claims) if (!mayBeTorn) whole.add(ballotKey(claim));
  const { proposers = [] } = reading;
  // A proposer may have the same id as an acceptor, and only acceptors are voters.
  const names = nodesByName(new Map([...found].filter(([node]) => !proposers.includes(node))), reading.ids);
  const hidden = claimHider(reading.secrets);
  const paths = new Map<string, string>();
  await mkdir(join(directory, 'claims'), { recursive: true });
  for (const [node, claims] of found) {
    // A line that may be cut counts only as a vote that a whole line confirms.
    const kept = claims.filter(
      ({ claim, mayBeTorn }) => !mayBeTorn || (claim.event === 'vote' && whole.has(ballotKey(claim))),
    );
    const path = join(directory, 'claims', `${node}.jsonl`);
    await storeStream(
      path,
      kept
        .map(({ claim }) => `${JSON.stringify(hidden(withNames(claim, node, names, proposers.includes(node))))}\n`)
        .join(''),
    );
    paths.set(node, path);
  }
  return paths;
}

function* claimsIn({ lives }: NodeOutput, { parse }: ClaimReading): Generator<Found> {
  for (const [life, { lines, firstLine, isReplacement }] of lives.entries()) {
    if (life > 0) yield { claim: { event: isReplacement ? 'replacement' : 'restart' }, mayBeTorn: false };
    for (const [place, text] of lines.entries()) {
      const line = firstLine + place;
      const isLast = place === lines.length - 1;
      try {
        const plain = stripVTControlCharacters(text).replace(/\r$/, '');
        const claims = parse === null ? jsonClaims(plain, line) : [parse(plain) ?? []].flat();
        // JSON that is cut is no longer JSON, but a pattern may still match.
        for (const claim of claims) yield { claim: checkedClaim(claim, line), mayBeTorn: isLast && parse !== null };
      } catch (error) {
        const why = errorMessage(error);
        const problem = error instanceof MalformedClaim ? why : `line ${line}: "parse" failed: ${why}`;
        yield { claim: { event: 'malformed', problem }, mayBeTorn: isLast };
      }
    }
  }
}

/** Equal texts stay equal and different ones different, so the stored claims give the same verdict. Rounds have an order, and stay. */
function claimHider(secrets: Secrets): (claim: StoredClaim) => StoredClaim {
  const [hidden, inProblems] = [distinctHider(secrets), cutSecrets(secrets)];
  return (claim) => {
    if (claim.event === 'malformed') return { ...claim, problem: hiddenSecrets(claim.problem, inProblems) };
    if (!('line' in claim)) return claim;
    return {
      ...claim,
      ...('value' in claim && { value: hidden(claim.value) }),
      ...(claim.key !== undefined && { key: hidden(claim.key) }),
      ...(typeof claim.instance === 'string' && { instance: hidden(claim.instance) }),
    };
  };
}

function ballotKey(claim: StoredClaim): string {
  return claim.event === 'vote' || claim.event === 'choice'
    ? JSON.stringify([claim.instance ?? claim.key, claim.round, claim.value])
    : '';
}

/** A node is known by its id, by the name in `node` of its first claim, and by its name in the run. */
function nodesByName(
  found: ReadonlyMap<string, readonly Found[]>,
  ids: ClaimReading['ids'],
): ReadonlyMap<string, string> {
  const names = new Map([...found.keys()].map((node) => [node, node]));
  for (const [node, id] of ids) names.set(id, node);
  for (const [node, claims] of found) {
    const [own] = claims.flatMap(({ claim, mayBeTorn }) => ('node' in claim && !mayBeTorn ? claim.node : []));
    if (own !== undefined && !names.has(own)) names.set(own, node);
  }
  return names;
}

function withNames(
  claim: StoredClaim,
  node: string,
  names: ReadonlyMap<string, string>,
  isProposer: boolean,
): StoredClaim {
  if (!('line' in claim)) return claim;
  const malformed = (problem: string): StoredClaim => ({
    event: 'malformed',
    problem: `line ${claim.line} ${problem}`,
  });
  if (isProposer && (claim.event === 'vote' || claim.event === 'promise'))
    return malformed(
      `is a ${claim.event}, but the definition lists this node under "proposers", and only acceptors vote`,
    );
  if (!isProposer && claim.node !== undefined && names.get(claim.node) !== node) {
    return malformed(`is a claim of "${claim.node}"; a node has to log its own claims only`);
  }
  if (!('voters' in claim)) return { ...claim, node };
  const stranger = claim.voters.find((voter) => !names.has(voter));
  if (stranger === undefined) return { ...claim, node, voters: claim.voters.map((voter) => names.get(voter) ?? voter) };
  return malformed(
    `names the voter "${stranger}", which is no known node; give the names of the nodes in "id" of "claims"`,
  );
}
