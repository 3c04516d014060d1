/**
 * Faults between the effect of a request and its answer. The caller cannot tell whether the request has happened, so it may repeat it, or
 * leave out the step that should follow. Most bugs between different programs need this moment.
 */

import { suggestion } from '#foundation';
import type { Exchange, NodesInRoles } from '#interfaces';
import { FaultPlanError } from '../fault-plan-error.ts';
import { namedRoles } from '../roles.ts';

/** The text after `--when answer=`, such as `worker>db:insert into shipments`. */
export function exchangeText({ caller, callee, words }: Exchange): string {
  return `${caller}>${callee}${words === '' ? '' : `:${words}`}`;
}

/** Null: it is no such text. */
export function parseExchange(text: string): Exchange | null {
  const [, caller, callee, words = ''] = /^([^>:]+)>([^>:]+)(?::(.*))?$/s.exec(text) ?? [];
  return caller === undefined || callee === undefined ? null : { caller, callee, words };
}

/** Whether an exchange between two nodes is one of those that are `wanted`, which may name roles, and only the first words. */
export function isWantedExchange(seen: Exchange, wanted: Exchange, cluster: NodesInRoles): boolean {
  const fits = (end: 'caller' | 'callee'): boolean => nodesCalled(wanted[end], cluster).includes(seen[end]);
  return fits('caller') && fits('callee') && seen.words.toLowerCase().startsWith(wanted.words.toLowerCase());
}

/** The nodes of the role with this name, or else the node. @throws FaultPlanError */
export function nodesCalled(name: string, cluster: NodesInRoles): readonly string[] {
  const [{ nodes }, roles] = [cluster, namedRoles(cluster)];
  const found = roles.find((role) => role.name === name)?.nodes ?? nodes.filter((node) => node === name);
  if (found.length > 0) return found;
  const known = new Set([...roles.map((role) => role.name), ...nodes]);
  throw new FaultPlanError(`"${name}" is neither a role nor a node; ${suggestion(name, [...known])}`);
}

/** For example `db answered the request "insert into orders" of api1`. */
export function answeredText({ caller, callee, words }: Exchange): string {
  return `${callee} answered ${words === '' ? 'a request' : `the request "${words}"`} of ${caller}`;
}
