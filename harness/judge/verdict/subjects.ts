/** The names of the things that runs show about faults. Checks have `checkSubject`, and a command may add subjects of its own. */

import type { NodesInRoles, WindowFault } from '#interfaces';
import {
  type FaultPlan,
  faultName,
  hasSeveralRoles,
  hitLinks,
  hitNodes,
  leaderTarget,
  namesIn,
  printTarget,
  roleOfNode,
  type SingleSpec,
} from '#nemesis';
import { faultSubject } from '../proofs.ts';

/** The system has survived some fault. Holding threads counts as one. */
export const anyFault: string = faultSubject('any');

/** The system has survived a run that held threads. */
export const heldThreads = 'races:held';

/** The check of `eventually` has failed, with a sabotaged history or a real violation. */
export const failingCheck: string = partSubject('the check "eventually" itself');

/** Real nodes have survived this kind of fault. */
export function onRealNodesSubject(name: string): string {
  return partSubject(`on real nodes: ${name}`);
}

/** The fault took effect in a run that reached a verdict, whether or not the system survived it. */
export function effectSubject(name: string): string {
  return `effect:${name}`;
}

/** A run had the time to inject the fault, whatever came of it, and even if it left it out. So this says nothing about the system. */
export function turnSubject(name: string): string {
  return `turn:${name}`;
}

/**
 * The subjects of the entries of `--nemesis` that this fault stands for, such as `fault:kill`, `fault:kill@db` and `fault:kill@db2`.
 * `planned`: its step, which knows whether it was aimed at the leader or a majority.
 */
export function subjectsOfFault(fault: WindowFault, cluster: NodesInRoles, planned?: FaultPlan): readonly string[] {
  const name = faultName(fault);
  const namesOf = (node: string): readonly string[] => [node, roleOfNode(cluster, node)?.name ?? node];
  const isSingle = fault.kind !== 'overlap' && fault.kind !== 'quorum';
  const links = isSingle ? hitLinks(fault) : [];
  const nodes = isSingle ? [...hitNodes(fault), ...links.flatMap(({ from, to }) => [from, to])] : [];
  const targets = [
    ...(planned === undefined ? [] : plannedTargets(planned, name)),
    ...nodes.flatMap(namesOf),
    ...links.flatMap(({ from, to }) => namesOf(from).flatMap((one) => namesOf(to).map((other) => `${one}>${other}`))),
  ];
  const entries = ['variant' in fault ? [name, `${name}:${fault.variant}`] : [name]].flat();
  const suffixes = ['', ...new Set(targets.map((target) => `@${target}`))];
  return entries.flatMap((entry) => suffixes.map((suffix) => faultSubject(`${entry}${suffix}`)));
}

function plannedTargets(plan: FaultPlan, name: string): readonly string[] {
  if (plan.on === 'overlap') return plan.parts.flatMap((part) => plannedTargets(part, name));
  if (plan.on === 'quorums' || !namesIn(plan).includes(name)) return [];
  return plan.on === 'leader' ? [leaderTarget(plan)] : plan.target === null ? [] : [plan.target];
}

/** The subjects by which an answer names a fault that we have chosen: its kind, or its kind on each role that it hits. */
export function chosenSubjects(name: string, hit: readonly string[], cluster: NodesInRoles): readonly string[] {
  const roles = hasSeveralRoles(cluster) ? hit.flatMap((node) => roleOfNode(cluster, node)?.name ?? []) : [];
  return [name, ...new Set(roles.map((role) => `${name}@${role}`))].map(faultSubject);
}

/** The subject of an entry of `--nemesis`. It has the variant and the target that the user has written, except for a zone. */
export function subjectOfEntry(spec: SingleSpec): string {
  const { text, variants, target } = spec;
  const [variant] = variants?.length === 1 && /^[^=@]*:/.test(text) ? variants : [];
  const place = target === null || target.kind === 'zone' || !text.includes('@') ? undefined : printTarget(target);
  return faultSubject(
    `${faultName(spec)}${variant === undefined ? '' : `:${variant}`}${place === undefined ? '' : `@${place}`}`,
  );
}

/** A subject of one command. The answer prints `words` as they are, such as `step 2 (kill@db)`. */
export function partSubject(words: string): string {
  return `part:${words}`;
}

export function workloadSubject(name: string): string {
  return partSubject(`the workload ${name}`);
}

/** Runs have passed with each value that `hunt.settings` has for this key. */
export function otherValuesSubject(key: string): string {
  return partSubject(`other values of ${key}`);
}

/** Something that the definition promises, such as `recovery within 20 s`. The answer prints `words` as they are. */
export function promiseSubject(words: string): string {
  return `promise:${words}`;
}

export function isPromise(subject: string): boolean {
  return subject.startsWith(promiseSubject(''));
}

/** Under this fault, no write succeeded although enough nodes were up and connected, and the run ended `unknown` for it. */
export function outageSubject(name: string): string {
  return `outage:${name}`;
}

export function isOutageSubject(subject: string): boolean {
  return subject.startsWith(outageSubject(''));
}

export function isTurnSubject(subject: string): boolean {
  return subject.startsWith(turnSubject(''));
}
