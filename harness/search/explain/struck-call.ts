import { basename } from 'node:path';
import type { SourceLines } from '#harness/coverage';
import type { Capture } from '#harness/report';
import type { Place } from '#interfaces';
import { shortName } from '#nemesis';
import type { BegunStep } from './begun-steps.ts';

type CallPlace = Extract<Place, { kind: 'call' }>;

export type StruckCall = Readonly<{
  /** It holds for other runs too. */
  place: CallPlace;
  /** With the true file, and the line in the source. */
  shown: CallPlace;
  /** Whether the call was made. */
  isAfter: boolean;
  /** The rename or removal that the node has made just before. A crash between two such changes is a common cause of damage. */
  earlier: Readonly<{ shown: CallPlace; agoMs: number }> | null;
}>;

/** A kill that follows a change of a name so closely has probably hit between two such changes. */
const nearMs = 3;
const earlierMs = 100;
const framesShown = 3;

/** The call to the disk at which a step has struck its node; null: it has nothing to do with one. Pure. */
export function struckCall(
  { fault, window, effectMs }: BegunStep,
  { events, hosts }: Capture,
  lines: Pick<SourceLines, 'at'>,
): StruckCall | null {
  if (!('nodes' in fault)) return null;
  const rule = 'rules' in fault ? fault.rules[0] : undefined;
  const calls = events.flatMap((event) =>
    event.is === 'call' && fault.nodes.includes(hosts[event.host]?.name ?? '') ? event : [],
  );
  const isKill = fault.kind === 'kill' || fault.kind === 'power';
  const wanted = rule?.place === undefined ? rule?.call : rule.place.kind === 'call' ? rule.place.call : undefined;
  // A halted node makes no further call until the heal.
  const last = calls.findLast(({ atNs, place }) =>
    isKill ? atNs <= window.endNs : place.call === wanted && atNs >= window.injectedNs && atNs <= window.endNs,
  );
  const isNear = last !== undefined && last.atNs / 1e6 >= effectMs - nearMs && changesName(last.place);
  if (last === undefined || (isKill ? !isNear : fault.kind !== 'crash')) return null;
  const { place, path, program, address, source = null } = last;
  const line = address === undefined ? source : lines.at(program, address);
  const [innermost, ...outer] = place.stack.slice(0, framesShown).map(shortName);
  const stack =
    innermost === undefined
      ? []
      : [line === null ? innermost : `${innermost} (${basename(line.file)}:${line.line})`, ...outer];
  const before = calls
    .slice(0, calls.indexOf(last))
    .filter((call) => call.host === last.host && call.place.call !== 'create')
    .findLast((call) => changesName(call.place) && last.atNs - call.atNs <= earlierMs * 1e6);
  return {
    place,
    shown: { ...place, files: path, stack },
    isAfter: rule?.outcome !== 'halt-before',
    earlier: before
      ? { shown: { ...before.place, files: before.path, stack: [] }, agoMs: (last.atNs - before.atNs) / 1e6 }
      : null,
  };
}

export function changesName({ call }: CallPlace): boolean {
  return call !== 'write' && call !== 'sync';
}
