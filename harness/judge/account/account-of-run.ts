import { exitStatus } from '#foundation';
import { faultObstacle, type RunPlan } from '#harness/plan';
import { namedFaults, protectionOf } from '#nemesis';
import { combinedVerdict, faultSubject } from '../proofs.ts';
import { rowOf } from '../rules.ts';
import type { RunFacts } from '../run-facts.ts';
import { together, type WantedProof } from '../verdict/evidence.ts';
import { type EvidenceSources, evidenceOfRun } from '../verdict/evidence-of-run.ts';
import { heldThreads, otherValuesSubject, workloadSubject } from '../verdict/subjects.ts';
import type { RuleResult } from '../verdict-table.ts';
import { type Account, accountOf, limit } from './account.ts';
import { untestedClause, untestedOf } from './account-words.ts';
import { evidenceOfPromises } from './evidence-of-promises.ts';

type Run = Readonly<{ plan: RunPlan; facts: RunFacts }>;

/** The account of a single run. It also has all that the run was not asked to try, which a hunt may try in its other runs. Pure. */
export function accountOfRun(sources: Omit<EvidenceSources, 'violations'>): Account {
  const { judgement } = sources;
  const ofRun = evidenceOfRun({ ...sources, violations: [] });
  const ofPromises = evidenceOfPromises(judgement.facts.promises, ofRun.runs.passed > 0);
  const wanted = [...ofRun.wanted, ...owedFaults(judgement), ...unaskedOf(judgement)];
  return accountOf({ wanted: [], evidence: together([ofPromises, { ...ofRun, wanted }]) });
}

/** All that the run was not asked to try. Another run of the same system may show it. */
export function unaskedOf(run: Run): readonly WantedProof[] {
  return [...otherFaults(run), ...otherChoices(run)];
}

/** What keeps a run from being `valid` although no rule objects to it. */
export function unmetDemands({ missing }: Account, found: readonly RuleResult[]): readonly RuleResult[] {
  const unmet = combinedVerdict(found) === 'valid' ? missing.filter(({ isRequired }) => isRequired) : [];
  return unmet.map((proof) => ({
    row: rowOf('unmetDemand'),
    verdict: 'unknown',
    exitStatus: exitStatus.unknown,
    demand: 'each-kind',
    subject: proof.subject,
    reasonId: proof.reasonId,
    sentence: untestedClause(untestedOf([proof])),
  }));
}

/** A plan that somebody has edited, or from which `--omit` has taken faults, no longer owes them. */
export function owedFaults({ plan, facts: { waives = [] } }: Run): readonly WantedProof[] {
  const isWhole = plan.isEdited !== true && !plan.schedule.steps.some(({ isMuted }) => isMuted === true);
  if (!isWhole || waives.includes('each-kind')) return [];
  const why = '--nemesis asks for it, but it never took effect';
  return (plan.owedFaults ?? []).map((subject) => ({ subject, isRequired: true, why, reasonId: 'ineffectiveKind' }));
}

function otherFaults({ plan, facts: { coverage, windows } }: Run): readonly WantedProof[] {
  const { offer, roles } = plan;
  const injected = new Set(windows.flatMap(({ names }) => names));
  const asked = coverage.filter(({ isAsked }) => isAsked);
  const drawn = new Set(asked.flatMap((one) => (one.effective + one.withoutEffect > 0 ? one.fault : [])));
  const undrawn = asked.flatMap(({ fault }) => (drawn.has(fault) ? [] : fault.replace(' ', ':')));
  const bundled = namedFaults.filter(({ kind }) => roles.some((role) => protectionOf(role, { kind }) === null));
  const others = [...new Set([...bundled.map(({ word }) => word), ...(offer?.faults ?? [])])].flatMap((name) => {
    const isOffered = offer?.faults.includes(name) === true;
    const obstacle = offer === undefined ? null : faultObstacle(name, offer.can, { ...offer, isOffered });
    const isTold = injected.has(name) || undrawn.some((one) => one.split(':')[0] === name);
    return isTold || obstacle === '' ? [] : { name, why: obstacle ?? 'name them in --nemesis' };
  });
  const owed = plan.owedFaults ?? [];
  return [...others, ...undrawn.map((name) => ({ name, why: 'this seed did not draw them' }))]
    .map(({ name, why }) => ({ subject: faultSubject(name), isRequired: false, why }))
    .filter(({ subject }) => !owed.includes(subject));
}

function otherChoices({ plan: { offer }, facts: { simulation, waives, system } }: Run): readonly WantedProof[] {
  const { workloads = [], settings = [], limits = [] } = offer ?? {};
  // Maelstrom has no such flag.
  const races = `one thread ran at a time${waives === undefined ? '; try --races all' : ''}`;
  const others = [...workloads.map(workloadSubject), ...settings.map(otherValuesSubject)];
  return [
    ...others.map((subject) => ({ subject, isRequired: false, why: 'other runs can have them' })),
    ...(simulation === undefined ? [] : [{ subject: heldThreads, isRequired: false, why: races }]),
    ...[...limits, ...system.notJudged].map((words) => limit(words)),
  ];
}
