import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { readLines } from '#checker';
import { isObject, jsonOrNull, UsageError } from '#foundation';
import { checkedClaim, MalformedClaim } from './claim.ts';
import type { NodeClaims } from './claimed-run.ts';
import type { StoredClaim } from './collect-claims.ts';
import { jsonClaims } from './json-claims.ts';

/** `areNamed`: whether every claim names its node. */
export type ReadClaims = Readonly<{ nodes: readonly NodeClaims[]; areNamed: boolean }>;

/**
 * Reads files with claims in JSON, between other lines. Claims without `node` belong to the node that the file is named after, or its
 * folder if files have the same name. The files are taken as complete, unless their last line is cut or they record a restart.
 * @throws UsageError with the line, if one looks like a claim but is none; HistoryError
 */
export async function readClaims(paths: readonly string[]): Promise<ReadClaims> {
  const byNode = new Map<string, StoredClaim[]>();
  const cut = new Set<string>();
  let areNamed = true;
  for (const path of paths) {
    const { claims, isCut } = await claimsOfFile(path);
    if (paths.length === 1 && claims.some((claim) => 'line' in claim && claim.node === undefined)) {
      throw new UsageError(`${path} has claims without "node"; add it, or give one file for each node.`);
    }
    const [first = ownerOf(path, paths)] = claims.flatMap((claim) => ('node' in claim ? claim.node : []));
    for (const claim of claims) {
      if ('line' in claim && claim.node === undefined) areNamed = false;
      const node = 'node' in claim ? claim.node : first;
      byNode
        .set(node, byNode.get(node) ?? [])
        .get(node)
        ?.push(claim);
      if (isCut) cut.add(node);
    }
  }
  if (byNode.size === 0) {
    throw new UsageError(
      `${paths.join(', ')} ${paths.length === 1 ? 'has' : 'have'} no events; docs/claims.md describes them.`,
    );
  }
  return {
    nodes: [...byNode].map(([node, claims]) => ({ node, claims, mayLack: cut.has(node) ? 'any' : 'nothing' })),
    areNamed,
  };
}

/** The claims that a run has collected for one node. */
export async function storedClaims(path: string): Promise<readonly StoredClaim[]> {
  const claims: StoredClaim[] = [];
  await readLines(path, ({ text, number }) => {
    try {
      const value = jsonOrNull(text);
      const line = isObject(value) && typeof value['line'] === 'number' ? value['line'] : number;
      claims.push(noteIn(text) ?? checkedClaim(value, line));
    } catch (error) {
      if (!(error instanceof MalformedClaim)) throw error;
      claims.push({
        event: 'malformed',
        problem: `line ${number} of ${basename(path)} in the run's folder "claims" is damaged`,
      });
    }
  });
  return claims;
}

/** A line that a run has added to the claims of a node. */
function noteIn(text: string): StoredClaim | null {
  const isNote = /^\{"event":"(?:restart"|replacement"|malformed","problem":".*")\}$/.test(text);
  return isNote ? (jsonOrNull(text) as StoredClaim | null) : null;
}

async function claimsOfFile(path: string): Promise<Readonly<{ claims: readonly StoredClaim[]; isCut: boolean }>> {
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) throw new UsageError(`${path} does not exist. Name a file of claims.`);
  if (entry.isDirectory()) {
    throw new UsageError(`${path} is a directory. --claims takes files, or the directory of one run.`);
  }
  const claims: StoredClaim[] = [];
  let isCut = false;
  await readLines(
    path,
    ({ text, number, isEnded }) => {
      try {
        const note = noteIn(text);
        claims.push(...(note === null ? jsonClaims(text, number).map((claim) => checkedClaim(claim, number)) : [note]));
      } catch (error) {
        if (!(error instanceof MalformedClaim)) throw error;
        if (isEnded || text.trimEnd().endsWith('}')) throw new UsageError(`${path}, ${error.message}.`);
        isCut = true;
      }
    },
    { mayBeCut: true },
  );
  return { claims, isCut };
}

function ownerOf(path: string, paths: readonly string[]): string {
  const stem = (file: string): string => basename(file).replace(/(\.[a-z]+)+$/i, '');
  const folder = (file: string): string => basename(dirname(resolve(file)));
  const name = [stem, folder].find((nameOf) => new Set(paths.map(nameOf)).size === paths.length);
  return name?.(path) ?? path;
}
