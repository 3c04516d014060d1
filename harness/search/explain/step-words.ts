import type { WindowFault } from '#interfaces';
import {
  answeredText,
  cueTexts,
  type FaultPlan,
  type FaultStep,
  faultOnLeader,
  parseExchange,
  placeRuleOf,
  placeText,
} from '#nemesis';
import { faultPhrase, type NodeWords } from '../../report/cause/fault-phrase.ts';
import type { BegunStep } from './begun-steps.ts';
import { performedSteps, type Round } from './fresh-plans.ts';
import type { StruckCall } from './struck-call.ts';
import { asHappened } from './without-cues.ts';

const and = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);

/** A step of one run, with its true nodes. `struck`: the call to the disk at which it ended its node, or just after which it did. */
export function triggerWords({ fault, leader, window }: BegunStep, struck: StruckCall | null): string {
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
  return `${faultPhrase(fault, who)}${refusal}${moment === undefined ? '' : `, just ${moment}`}${since}`;
}

/** The live steps of a round in the order of their effects. A fault at a place is planned before the steps that lead there. */
export function roundWords(round: Round, nodes: readonly string[]): readonly string[] {
  const planned = round.live.toSorted((one, other) => one - other);
  const words = plannedWords(performedSteps(asHappened(round)), nodes);
  return round.live.map((index) => words[planned.indexOf(index)] ?? '');
}

/** With roles in place of the nodes, because those differ from run to run. */
function plannedWords(steps: readonly FaultStep[], nodes: readonly string[]): readonly string[] {
  const [top = ''] = nodes;
  let roles = new Roles(nodes, null);
  const unaimed = new Roles(nodes, null);
  return steps.flatMap(({ plan, aim, cue, isMuted }) => {
    const isNewLeader = cue?.on === 'leader-change';
    const isOnLeader = aim === 'leader' || plan.on === 'leader' || (aim === 'cue' && isNewLeader);
    const aimed = isOnLeader
      ? isNewLeader
        ? 'the new leader'
        : 'the leader'
      : cue && isMuted !== true
        ? `a node that has just ${eventWords(cue)}`
        : null;
    const own = isOnLeader || aim === 'cue' ? new Roles(nodes, aimed) : aim === 'same' ? roles : unaimed;
    if (aim !== undefined) roles = own;
    if (isMuted === true) return [];
    const fault = withNodes(plan, nodes, top);
    if (fault === null) return 'a fault along the quorums';
    const isAnywhere = placeRuleOf(fault) !== null && 'nodes' in fault && fault.nodes.length > 1;
    const waits = cue !== undefined && aim !== 'cue' && cue.on !== 'write' && !(isNewLeader && isOnLeader);
    const phrase = faultPhrase(fault, isAnywhere ? () => 'a node' : own.words);
    const exchange = waits && cue.on === 'answer' ? parseExchange(cue.text ?? '') : null;
    if (exchange !== null) return `${phrase}, just after ${answeredText(exchange)}`;
    return waits
      ? `${phrase}, just after a node ${cueTexts[cue.on]}${cue.text === undefined ? '' : ` "${cue.text}"`}`
      : phrase;
  });
}

function eventWords({ on, text }: NonNullable<FaultStep['cue']>): string {
  const perfect = cueTexts[on].replace(/^began/, 'begun').replace(/^wrote/, 'written');
  return text === undefined ? perfect : `${perfect} "${text}"`;
}

function withNodes(plan: FaultPlan, nodes: readonly string[], leader: string): WindowFault | null {
  if (plan.on === 'quorums') return null;
  if (plan.on !== 'overlap') return plan.on === 'nodes' ? plan.fault : faultOnLeader(plan, nodes, leader);
  return {
    kind: 'overlap',
    faults: plan.parts.map((part) => (part.on === 'nodes' ? part.fault : faultOnLeader(part, nodes, leader))),
  };
}

/** Names the nodes of the steps that share an anchor. The first node of a plan stands for the anchor, if that has a `role`. */
class Roles {
  readonly #nodes: readonly string[];
  readonly #role: string | null;
  readonly #named = new Set<string>();

  constructor(nodes: readonly string[], role: string | null) {
    this.#nodes = nodes;
    this.#role = role;
  }

  readonly words: NodeWords = (some) => {
    const [top] = this.#role === null ? [] : this.#nodes;
    const others = some.filter((node) => node !== top && this.#nodes.includes(node));
    if (some.length > 1 && this.#nodes.every((node) => some.includes(node))) return 'all nodes';
    const isLed = this.#role?.endsWith('leader') === true;
    const noun = isLed ? 'follower' : 'node';
    const hasOther = [...this.#named].some((node) => node !== top || !isLed);
    const [only = ''] = others;
    const one = this.#named.has(only) ? `the same ${noun}` : `${hasOther ? 'another' : 'a'} ${noun}`;
    const many =
      top !== undefined && others.length === this.#nodes.length - 1 ? `the other nodes` : `${others.length} ${noun}s`;
    const anchor =
      top !== undefined && this.#named.has(top) ? `the same ${isLed ? 'leader' : 'node'}` : (this.#role ?? '');
    const parts = [
      ...(top !== undefined && some.includes(top) ? [anchor] : []),
      ...(others.length === 0 ? [] : [others.length === 1 ? one : many]),
      ...some.filter((node) => !this.#nodes.includes(node)).map((end) => `the ${end}`),
    ];
    for (const node of others.length > 1 ? some.filter((node) => node === top) : some) this.#named.add(node);
    return and(parts);
  };
}
