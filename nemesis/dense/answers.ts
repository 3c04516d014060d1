/**
 * Faults between the effect of a request and its answer. The caller cannot tell whether the request has happened, so it may repeat it, or
 * leave out the step that should follow. Most bugs between different programs need this moment.
 */

import { suggestion } from '#foundation';
import type { Exchange, NodesInRoles } from '#interfaces';
import { FaultPlanError } from '../fault-plan-error.ts';
import { namedRoles } from '../roles.ts';

/** What can happen to the caller while its answer is on the way, and the kind of fault that does it. */
export const answerOutcomes = { lose: 'connection', kill: 'kill', late: 'connection', pause: 'pause' } as const;

export type AnswerOutcome = keyof typeof answerOutcomes;

/** The caller and the callee are roles. */
export type AnswerAim = Exchange & Readonly<{ outcome: AnswerOutcome }>;

/** Whether a cluster consists of different programs. A quorum with its front nodes is one protocol, which has faults of its own. */
export function isStack({ roles = [] }: Pick<NodesInRoles, 'roles'>): boolean {
  return roles.length > (roles.some(({ votes }) => votes === true) ? 2 : 1);
}

/** The name of its episode, such as `answer:kill:worker:db:insert+into+shipments`. */
export function answerName({ outcome, caller, callee, words }: AnswerAim): string {
  return ['answer', outcome, caller, callee, words.replaceAll(' ', '+')].join(':');
}

/** Null: it is another episode. */
export function aimOfAnswer(name: string): AnswerAim | null {
  const [head, outcome = '', caller = '', callee = '', words = ''] = name.split(':');
  if (head !== 'answer' || !Object.hasOwn(answerOutcomes, outcome) || callee === '') return null;
  return { outcome: outcome as AnswerOutcome, caller, callee, words: words.replaceAll('+', ' ') };
}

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
