import { existsSync } from 'node:fs';
import { type AnswerPart, type Content, errorLine, htmlList, markup, withShortNames } from '#foundation';
import { readResults } from '#harness/report';
import { storedScene } from '#harness/search';
import { readObservations, readPlan, readScenes, runFiles } from '#harness/stored';
import { electedApart, measuresChange, mixedQuorums, mixedSettingsOf, NamedQuorums, seenHandOver } from '#nemesis';
import { nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { type NamedRule, namedRules } from '../rules/named-rules.ts';
import type { Trial } from './certificate.ts';
import type { ConvictingScene } from './convicting-scene.ts';

/** `reduced` null: the scene was not reduced, so the one of the run counts. */
type RulesRequest = Readonly<{ candidate: QuorumSystem; reduced: ConvictingScene | null; say: (line: string) => void }>;

const shownMax = 3;
const noRule = 'No rule of Paxos can be named, because neither a message schedule nor claims point to one.';
const onlySuspects = 'These rules are only suspects. The mistake may be elsewhere.';

/** The rules of Paxos behind the first failed test. Null: no test has failed, or only by an exit or a hang. */
export async function failedRules(
  trials: readonly Trial[],
  { candidate, reduced, say }: RulesRequest,
): Promise<readonly NamedRule[] | null> {
  const failed = trials.find(({ verdict }) => verdict === 'invalid');
  if (failed === undefined || failed.isMeasured === true) return null;
  const [violation] = failed.violations ?? [];
  // No rule of Paxos is about an exit or a hang.
  if (violation?.family === 'report' || violation?.family === 'stuck') return null;
  if (violation === undefined || failed.directory === undefined || !existsSync(failed.directory)) return [];
  try {
    const files = runFiles(failed.directory);
    const plan = readPlan(files);
    const { facts } = readResults(files);
    const scenes = await readScenes(files);
    const original = await storedScene({ files, plan }, violation);
    const shown = reduced?.explanation.scene?.shown ?? original;
    // Such a run has begun with other nodes than those of the new quorums.
    if (measuresChange(plan.schedule) && plan.nodes.length !== nodeNames(candidate).length) return [];
    const settings = mixedSettingsOf(plan.schedule);
    const both = settings && mixedQuorums(plan.nodes, settings);
    return namedRules({
      verdicts: facts.verdicts,
      scene: shown?.played ?? null,
      isReduced: reduced?.explanation.needs !== undefined,
      // A node that keeps to either setting has done nothing wrong.
      quorums: both?.from.or(both.to) ?? new NamedQuorums(plan.nodes, quorumFamily(candidate)),
      handOver: both && original?.played.isViolated ? seenHandOver(original.played, both) : null,
      hasLeader: scenes[0]?.scene.leader !== undefined || (readObservations(files)?.leaders ?? []).length > 0,
      hadRivals: plan.nemesis.includes('quorum:rivals') || scenes.some((one) => electedApart(one) !== null),
    });
  } catch (error) {
    // The answer is known already, and must not get lost.
    say(`naming the rules: ${errorLine(error)}`);
    return [];
  }
}

/** For the beginning of the first line, such as `two nodes can lead the same term`. Null: the evidence names no cause. */
export function failedCause(rules: readonly NamedRule[] | null = null): string | null {
  return rules?.find(({ cause }) => cause !== undefined)?.cause ?? null;
}

/** For the first line, such as `. Broken rule: keep-promise. Suspected rule: promise-survives-power`. Empty: there is none. */
export function failedRulesSuffix(rules: readonly NamedRule[] | null = null): string {
  return Object.entries(grouped(rules?.slice(0, shownMax) ?? []))
    .filter(([, own]) => own.length > 0)
    .map(([label, own]) => `. ${label} ${own.length === 1 ? 'rule' : 'rules'}: ${own.map(({ id }) => id).join(', ')}`)
    .join('');
}

/** The first rules with one reason each. The page has all. */
export function failedRulesParts(rules: readonly NamedRule[] | null = null): readonly AnswerPart[] {
  if (rules === null) return [];
  if (rules.length === 0) return [{ items: [noRule] }];
  const { Broken, Suspected } = grouped(rules);
  const itemOf = ({ id, words, reasons: [reason] }: NamedRule): string =>
    withShortNames(`${id}: ${words}${reason === undefined ? '' : ` ${reason}`}`);
  const room = { itemsMin: 1, itemsMax: 2 };
  return [
    { label: 'Broken', items: Broken.map(itemOf), ...room },
    { label: 'Suspected', items: Suspected.map(itemOf), ...room },
    {
      label: 'Note',
      items: Suspected.length === 0 ? [] : ['A suspected rule need not be broken. The mistake may be elsewhere.'],
    },
  ];
}

export function failedRulesSection(rules: readonly NamedRule[] | null = null): Content {
  if (rules === null) return null;
  const { Broken, Suspected } = grouped(rules);
  const list = (own: readonly NamedRule[]): Content =>
    htmlList(
      own.map(({ id, words, reasons }) => markup`<strong>${words}</strong> (<code>${id}</code>) ${reasons.join(' ')}`),
    );
  return markup`${Broken.length > 0 && markup`<h2>Broken rules</h2>${list(Broken)}`}
${Suspected.length > 0 && markup`<h2>Suspected rules</h2><p>${onlySuspects} The most specific one comes first.</p>${list(Suspected)}`}
${rules.length === 0 && markup`<p>${noRule}</p>`}`;
}

function grouped(rules: readonly NamedRule[]): Readonly<Record<'Broken' | 'Suspected', readonly NamedRule[]>> {
  return { Broken: rules.filter(({ isBroken }) => isBroken), Suspected: rules.filter(({ isBroken }) => !isBroken) };
}
