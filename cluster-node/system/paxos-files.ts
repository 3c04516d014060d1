import { existsSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { ClaimList, FileState, JournalClaim, JournalClaims, TimedClaim, TraceClaim, TraceClaims } from '#checker';
import {
  isRound,
  JournalDamage,
  type JournalRecord,
  type Round,
  type RoundKind,
  roundKind,
  wholeJournal,
  wholeTrace,
} from '#cluster-node';
import { invariant, isObject, jsonOrNull } from '#foundation';
import type { CollectedNode } from '#interfaces';
import { parseQuorumSystem, type QuorumSystem } from '#quorums';
import { PackedClaims } from './packed-claims.ts';
import type { PackedList } from './packed-list.ts';
import { ProtocolCounter, type ProtocolCounts } from './protocol-counts.ts';

/** The decoded journals and traces of a run's nodes. */
export type PaxosFiles = Readonly<{
  journals: readonly JournalClaims[];
  /** Nodes with an unusable journal, and the reason. */
  journalProblems: readonly Readonly<{ node: string; problem: string }>[];
  traces: readonly TraceClaims[];
  /** The decisions and picks of all traces, with their times. */
  timed: ClaimList<TimedClaim>;
  alarms: readonly Readonly<{ node: string; message: string }>[];
  /** The changes of the quorums that each node took from the log. */
  quorums: readonly QuorumsClaim[];
  counts: ProtocolCounts;
}>;

/** A node's report that quorum change `number`, counted from 1, set the quorums to `system`. */
export type QuorumsClaim = Readonly<{ node: string; number: number; system: QuorumSystem }>;

/** Whether a classic or a fast quorum chooses a value in `round`. */
export type KindOfRound = (round: Round) => RoundKind;

/**
 * Reads the journals and traces of all nodes, including dead ones. A missing file is not an error. `kindOf`: the kinds of
 * rounds; default: those of a cluster whose coordinators recover collisions.
 */
export async function readPaxosFiles(
  nodes: readonly CollectedNode[],
  kindOf: KindOfRound = roundKind,
): Promise<PaxosFiles> {
  const counter = new ProtocolCounter();
  const alarms: { node: string; message: string }[] = [];
  const packed = new PackedClaims();
  const timed = packed.timed();
  const quorums: QuorumsClaim[] = [];
  const traces: TraceClaims[] = [];
  for (const { node, trace } of nodes)
    traces.push(await readTrace(node, trace, { kindOf, packed, counter, alarms, timed, quorums }));
  // After the traces: if a node still runs, its journal then contains every vote that its trace mentions.
  const journals: ReturnType<typeof readJournal>[] = [];
  for (const node of nodes) {
    journals.push(readJournal(node, kindOf, packed));
    await setImmediate();
  }
  packed.end();
  return {
    journals: journals.map(({ claims }) => claims),
    journalProblems: journals.flatMap(({ claims: { node }, problem }) => (problem === null ? [] : [{ node, problem }])),
    traces,
    timed,
    alarms,
    quorums,
    counts: counter.counts(),
  };
}

function readJournal(
  { node, journal }: CollectedNode,
  kindOf: KindOfRound,
  packed: PackedClaims,
): Readonly<{ claims: JournalClaims; problem: string | null }> {
  if (journal === null || !existsSync(journal)) {
    return { claims: { node, state: 'missing', records: [] }, problem: 'there is none' };
  }
  try {
    const claims = packed.journal();
    let number = 0;
    for (const record of wholeJournal(journal)) {
      number += 1;
      const claim = journalClaim(record, number, kindOf);
      if (claim !== null) claims.push(claim);
    }
    return { claims: { node, state: 'complete', records: claims }, problem: null };
  } catch (error) {
    if (!(error instanceof JournalDamage)) throw error;
    return { claims: { node, state: 'damaged', records: [] }, problem: error.message };
  }
}

/** Null for records on which no other node relies. */
function journalClaim(record: JournalRecord, number: number, kindOf: KindOfRound): JournalClaim | null {
  switch (record.kind) {
    case 'began':
    case 'snapshot':
      return null;
    case 'vote': {
      const { kind, instance, round, value } = record;
      return { record: number, kind, instance, round, roundKind: kindOf(checkedRound(round)), value };
    }
    case 'start':
    case 'promise':
    case 'promise-instance':
    case 'chosen':
      return { record: number, ...record };
  }
}

function checkedRound(round: number): Round {
  invariant(isRound(round), 'a journal holds rounds', { round });
  return round;
}

type TraceSinks = Readonly<{
  kindOf: KindOfRound;
  packed: PackedClaims;
  counter: ProtocolCounter;
  alarms: { node: string; message: string }[];
  timed: PackedList<TimedClaim>;
  quorums: QuorumsClaim[];
}>;

async function readTrace(
  node: string,
  path: string | null,
  { kindOf, packed, counter, alarms, timed, quorums }: TraceSinks,
): Promise<TraceClaims> {
  if (path === null || !existsSync(path)) return { node, state: 'missing', events: [] };
  const events = packed.trace();
  const incarnations = new Set<number>();
  let tornLines = 0;
  let lacksPart = false;
  for await (const lines of wholeTrace(path)) {
    lacksPart ||= lines === null;
    for (const line of lines ?? []) {
      if (line === '') continue; // a node begins with an empty line at each start, in case the last line is torn
      const event = parsedEvent(line);
      if (event === null) {
        tornLines += 1;
        continue;
      }
      incarnations.add(event.incarnation);
      counter.count(event.fields);
      const claim = traceClaim(event.fields, kindOf);
      if (claim !== null) events.push(claim);
      for (const one of timedClaims(claim, event.fields)) timed.push(one);
      quorums.push(...quorumsClaims(node, event.fields));
      if (event.fields['kind'] === 'alarm') alarms.push({ node, message: String(event.fields['message']) });
    }
  }
  // A crash can tear one line: the one that was being written.
  const state: FileState = lacksPart || tornLines > incarnations.size ? 'damaged' : 'complete';
  return { node, state, events };
}

/** The unchecked fields of a line of a trace. */
export type TraceFields = Readonly<Record<string, unknown>>;

function parsedEvent(line: string): Readonly<{ incarnation: number; fields: TraceFields }> | null {
  const fields = jsonOrNull(line);
  if (!isObject(fields) || typeof fields['kind'] !== 'string' || typeof fields['incarnation'] !== 'number') return null;
  return { incarnation: fields['incarnation'], fields };
}

function traceClaim({ kind, instance, round, value, voters }: TraceFields, kindOf: KindOfRound): TraceClaim | null {
  if (typeof instance !== 'number' || typeof value !== 'string') return null;
  if (kind === 'applied') return { kind, instance, value };
  if (kind !== 'decided' || !isRound(round) || !isTextList(voters)) return null;
  return { kind, instance, round, roundKind: kindOf(round), value, voters };
}

/** Empty for events of other kinds. */
function quorumsClaims(node: string, { kind, number, system }: TraceFields): readonly QuorumsClaim[] {
  return kind === 'quorums' && typeof number === 'number' ? [{ node, number, system: parseQuorumSystem(system) }] : [];
}

/** Empty for events of other kinds and for those without a time. */
function timedClaims(
  claim: TraceClaim | null,
  { kind, instance, round, reports, atNs }: TraceFields,
): readonly TimedClaim[] {
  if (typeof atNs !== 'number') return [];
  if (claim?.kind === 'decided') return [{ ...claim, atNs }];
  if (kind !== 'pick' || typeof instance !== 'number' || !isRound(round) || !Array.isArray(reports)) return [];
  const reporters = reports.map((report: unknown) => (isObject(report) ? String(report['from']) : ''));
  return [{ kind, instance, round, reporters, atNs }];
}

function isTextList(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
