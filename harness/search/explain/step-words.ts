import type { NodeWords, StepWords } from '#harness/report';
import { faultPhrase, orderVoice, quorumPhrase } from '#harness/report';
import type { NodesInRoles, WindowFault } from '#interfaces';
import {
  answeredText,
  cueTexts,
  type FaultPlan,
  type FaultStep,
  faultOnLeader,
  hasSeveralRoles,
  leaderNodes,
  parseExchange,
  peersOf,
  placeRuleOf,
  placeText,
  spellOf,
} from '#nemesis';
import { isChosen } from '../lab/repeated-steps.ts';
import type { BegunStep } from './begun-steps.ts';
import { performedSteps, type Round } from './fresh-plans.ts';
import { and, NodeNames } from './node-names.ts';
import type { StruckCall } from './struck-call.ts';
import { asHappened } from './without-cues.ts';

/** A step of one run, with its true nodes. `struck`: the call to the disk at which it ended its node, or just after which it did. */
export function triggerWords(
  { fault, leader, window }: BegunStep,
  struck: StruckCall | null,
  cluster: NodesInRoles,
  nouns: number = Infinity,
): string {
  const { shown: call = null, earlier = null } = struck ?? {};
  const since = earlier === null ? '' : `, ${Math.ceil(earlier.agoMs)} ms after its ${placeText(earlier.shown)}`;
  const who: NodeWords = (nodes) => and(nodes.map((node) => (node === leader ? `${node} (the leader)` : node)));
  const isRefused = window.outcome === 'idle' && ['action', 'remove-member', 'replace-member'].includes(fault.kind);
  const refusal = isRefused ? `, although its request failed (${window.evidence})` : '';
  if ('rules' in fault) {
    const rules = call === null ? fault.rules : fault.rules.map((rule) => ({ ...rule, place: call }));
    return `${faultPhrase({ ...fault, rules }, who)}${since}`;
  }
  const moment = call === null ? window.cue : `after its ${placeText(call)}`;
  return `${faultPhrase(fault, who, hasSeveralRoles(cluster), orderVoice(nouns))}${refusal}${moment === undefined ? '' : `, just ${moment}`}${since}`;
}

/** The live steps of a round in the order of their effects. A fault at a place is planned before the steps that lead there. `nouns`: as in `orderVoice`. */
export function roundWords(round: Round, cluster: NodesInRoles, nouns: number = Infinity): readonly StepWords[] {
  const planned = round.live.toSorted((one, other) => one - other);
  const words = plannedWords(performedSteps(asHappened(round)), cluster, nouns);
  return round.live.map((index) => words[planned.indexOf(index)] ?? stepWords('', null));
}

/** With words such as "the leader" in place of the nodes, because those differ from run to run. */
function plannedWords(steps: readonly FaultStep[], cluster: NodesInRoles, nouns: number): readonly StepWords[] {
  const isMixed = hasSeveralRoles(cluster);
  let names = new NodeNames(cluster, null);
  const unaimed = new NodeNames(cluster, null);
  return steps.flatMap((step, index) => {
    const { plan, aim, cue, isMuted } = step;
    const [standIn = ''] = plan.on === 'leader' ? leaderNodes(cluster, plan.role) : [step.standIn ?? cluster.nodes[0]];
    const isNewLeader = cue?.on === 'leader-change';
    const isOnLeader = aim === 'leader' || plan.on === 'leader' || (aim === 'cue' && isNewLeader);
    const exchange = cue?.on === 'answer' ? parseExchange(cue.text ?? '') : null;
    const aimed = isOnLeader
      ? { standIn, noun: isNewLeader ? 'the new leader' : 'the leader', clause: '', isLeader: true }
      : cue && isMuted !== true
        ? exchange === null
          ? { standIn, noun: 'a node', clause: ` that has just ${eventWords(cue)}` }
          : { standIn, noun: cue.isOfCallee === true ? 'the answering node' : 'the asking node', clause: '' }
        : null;
    const own = isOnLeader || aim === 'cue' ? new NodeNames(cluster, aimed) : aim === 'same' ? names : unaimed;
    if (aim !== undefined) names = own;
    if (isMuted === true) return [];
    if (plan.on === 'quorums') return stepWords(orderVoice(nouns)(quorumPhrase(plan.choice.variant)), null);
    const fault = withNodes(plan, cluster);
    const isAnywhere = placeRuleOf(fault) !== null && 'nodes' in fault && fault.nodes.length > 1;
    // The only node of a role is called by its name, which does not tell the event.
    const tellsEvent = aim === 'cue' && (!isMixed || peersOf(cluster, standIn).length > 1);
    const waits = cue !== undefined && !tellsEvent && cue.on !== 'write' && !(isNewLeader && isOnLeader);
    const who: NodeWords = isAnywhere
      ? (some) => anyOf(some, cluster)
      : isMixed && isChosen(step, cluster)
        ? and
        : own.words;
    const say = orderVoice(nouns, () => who === own.words && own.hasClause);
    const phrase = `${faultPhrase(fault, who, isMixed, say)}${endOfSpell(steps, index)}`;
    const told = (words: string): StepWords => stepWords(words, fault, isAnywhere ? 1 : Infinity);
    if (exchange !== null) return told(`${phrase}, just after ${answeredText(exchange)}`);
    return told(
      waits
        ? `${phrase}, just after ${anyOf(cue.at === undefined ? (cue.among ?? []) : [cue.at], cluster)} ${cueTexts[cue.on]}${cue.text === undefined ? '' : ` "${cue.text}"`}`
        : phrase,
    );
  });
}

/** When the clients go on, such as ` until step 4`. Empty: the step is a fault, or its words tell that. */
function endOfSpell(steps: readonly FaultStep[], index: number): string {
  const { plan, untilStep, healAfterMs = 0 } = steps[index] ?? {};
  const spell = plan && spellOf(plan);
  if (!spell || spell.variant === 'agree') return '';
  if (untilStep === undefined) return ` for ${(healAfterMs / 1000).toFixed(1)} s`;
  const numberAt = (last: number): number => steps.slice(0, last + 1).filter(({ isMuted }) => isMuted !== true).length;
  const until = numberAt(index + untilStep);
  return until > numberAt(index) ? ` until step ${until} is done` : ' for a while';
}

/** The words for whichever of these nodes comes first. */
function anyOf(some: readonly string[], cluster: NodesInRoles): string {
  const [role, ...others] = cluster.roles.filter(({ nodes }) => nodes.some((node) => some.includes(node)));
  if (role === undefined || others.length > 0 || !hasSeveralRoles(cluster)) return 'a node';
  return role.nodes.length === 1 ? and(role.nodes) : `a node of ${role.name}`;
}

function eventWords({ on, text }: NonNullable<FaultStep['cue']>): string {
  const perfect = cueTexts[on].replace(/^began/, 'begun').replace(/^wrote/, 'written');
  return text === undefined ? perfect : `${perfect} "${text}"`;
}

function withNodes(plan: Exclude<FaultPlan, { on: 'quorums' }>, cluster: NodesInRoles): WindowFault {
  const faultOf = (part: Extract<FaultPlan, { on: 'nodes' | 'leader' }>) =>
    part.on === 'nodes' ? part.fault : faultOnLeader(part, cluster.nodes, leaderNodes(cluster, part.role)[0] ?? '');
  return plan.on === 'overlap' ? { kind: 'overlap', faults: plan.parts.map(faultOf) } : faultOf(plan);
}

/** `nodesMax`: the fault hits at most so many of its nodes. */
export function stepWords(words: string, fault: WindowFault | null, nodesMax: number = Infinity): StepWords {
  const parts = fault === null ? [] : fault.kind === 'overlap' ? fault.faults : [fault];
  const stopped = parts.flatMap((part) => {
    if ('rules' in part) return part.kind === 'crash' || part.ending !== null ? part.nodes : [];
    return part.kind === 'kill' || part.kind === 'power' || part.kind === 'stop' ? part.nodes : [];
  });
  const restarts = parts.some((part) => part.kind === 'kill' && (part.variant ?? 'vanish') !== 'vanish');
  return { words, stopped: Math.min(stopped.length, nodesMax), restarts, isSingle: parts.length === 1 };
}
