import { type Fault, type FaultPlan, faultName, faultOnLeader, placeRuleOf } from '#nemesis';
import type { RunPlan } from '../plan/run-plan.ts';
import { rotated } from '../search/laboratory/repeated-steps.ts';
import { type Aim, aimOf, linksText, roleOf, shapeOf, wordsOf } from './roles.ts';
import { noFault, usual, type WrittenStep } from './test-file.ts';
import { writtenPlace } from './written-place.ts';

/** The first steps of a plan, as a test file has them. Choices without a key, such as the speed of a slow link, are drawn again. Pure. */
export function writtenSteps(plan: RunPlan, count: number): readonly WrittenStep[] {
  const steps = plan.schedule.slice(0, count);
  const { nodes, nemesisIntervalMs: intervalMs } = plan;
  const opening = steps.findIndex(({ isInFirstStart }) => isInFirstStart !== true);
  return steps.map((step, index): WrittenStep => {
    const aim: Aim = step.plan.on === 'leader' ? 'leader' : step.aim;
    const isChosen = aim === undefined && rotated(step, plan, 1) === step;
    const wordOf = (node: string): string => (isChosen ? node : roleOf(node, aim, nodes));
    const written = step.isMuted === true ? { fault: noFault } : writtenFault(step.plan, nodes, wordOf);
    if (plan.when === undefined) return { ...written, for: step.healAfterMs };
    const { cue, burst, hitWithinMs, strikeWithinMs = hitWithinMs, untilStep = count } = step;
    const implied = aimOf(wordsOf(`${written.fault.split('@')[1] ?? ''} ${written.other ?? ''}`));
    const unless = (usualValue: number, value?: number): number | undefined =>
      value === usualValue ? undefined : value;
    const isLive = step.isMuted !== true;
    return {
      ...written,
      aim: aim === implied || nodes.length === 1 ? undefined : aim === 'cue' ? 'that' : aim,
      afterHeal: (index > opening && step.isOpening) || undefined,
      wait: unless(0, step.atMs - (steps[index - 1]?.atMs ?? 0)),
      when: cue && (cue.text === undefined ? cue.on : `${cue.on}=${cue.text}`),
      by: cue?.at && roleOf(cue.at, 'same', nodes),
      times: unless(1, cue?.nth),
      within: index === opening && cue?.on === 'write' ? undefined : unless(usual.within * intervalMs, cue?.withinMs),
      after: unless(0, cue?.afterMs),
      strikeWithin: isLive ? unless(usual.strikeWithin * intervalMs, strikeWithinMs) : undefined,
      background: (isLive && strikeWithinMs !== undefined && hitWithinMs === undefined) || undefined,
      firstStart: step.isInFirstStart,
      writes: unless(0, burst?.writes),
      writesBefore: burst?.leadMs,
      for: step.healAfterMs,
      untilStep: untilStep > 0 && index + untilStep < steps.length ? index + untilStep + 1 : undefined,
      untilWrites: step.untilWrites,
      outlastsNext: step.outlastsNext || undefined,
    };
  });
}

/** The steps without those that inject nothing. The next one takes over their aim and their wait for the heal. Pure. */
export function withoutEmptySteps(steps: readonly WrittenStep[]): readonly WrittenStep[] {
  const isLive = ({ fault }: WrittenStep): boolean => fault !== noFault;
  const live = steps.filter(isLive);
  return live.map((step, at) => {
    const dropped = steps.slice(steps.findIndex((one) => one === live[at - 1]) + 1, steps.indexOf(step));
    const [head = '', target = ''] = step.fault.split('@');
    const follows = (step.aim ?? aimOf(wordsOf(target))) === 'same';
    const setter = dropped.findLast(({ aim }) => aim === 'leader' || aim === 'that');
    const isOnLeader = follows && (setter?.aim === 'leader' || setter?.when === 'leader-change');
    const renamed = (text: string): string =>
      text.replaceAll(/\bsame\b/g, 'leader').replaceAll(/\bother(?=\d)/g, 'follower');
    const until = steps.slice((step.untilStep ?? steps.length + 1) - 1).find(isLive);
    return {
      ...step,
      ...(isOnLeader && {
        fault: `${head}@${renamed(target)}`,
        other: step.other && renamed(step.other),
        aim: undefined,
      }),
      afterHeal: (at > 0 && [...dropped, step].some(({ afterHeal }) => afterHeal)) || undefined,
      background: (at < live.length - 1 && step.background) || undefined,
      untilStep: until && live.indexOf(until) + 1,
      outlastsNext: (step.outlastsNext && steps[steps.indexOf(step) + 1] === live[at + 1]) || undefined,
    };
  });
}

function writtenFault(plan: FaultPlan, nodes: readonly string[], wordOf: (node: string) => string): WrittenStep {
  if (plan.on === 'quorums') return { fault: `quorum:${plan.choice.variant}` };
  if (plan.on === 'overlap') {
    const parts = plan.parts.map((part) => writtenFault(part, nodes, wordOf));
    return Object.assign({}, ...parts, { fault: parts.map(({ fault }) => fault).join('+') });
  }
  if (plan.on === 'nodes') return ofFault(plan.fault, nodes, wordOf);
  return ofFault(faultOnLeader(plan, nodes, nodes[0] ?? ''), nodes, (node) => roleOf(node, 'leader', nodes));
}

function ofFault(fault: Fault, nodes: readonly string[], wordOf: (node: string) => string): WrittenStep {
  const name = 'variant' in fault ? `${faultName(fault)}:${fault.variant}` : faultName(fault);
  const on = (some: readonly string[]): string => (some.length === nodes.length ? 'all' : some.map(wordOf).join(' '));
  if ('grudge' in fault) {
    const found = shapeOf(fault.grudge, nodes);
    const rest = found === null ? `@${linksText(fault.grudge, nodes, wordOf)}` : `:${found.shape}@${on(found.victims)}`;
    return { fault: `partition${rest}` };
  }
  if ('links' in fault) {
    const { lost, repeated, reordered, delayMs } = 'trouble' in fault ? fault.trouble : {};
    const share = lost ?? repeated ?? reordered;
    const percent = share === undefined ? '' : `=${Number((share * 100).toFixed(1))}`;
    return { fault: `${name}${percent}@${linksText(fault.links, nodes, wordOf)}`, ...(delayMs && { delay: delayMs }) };
  }
  if ('skews' in fault) {
    const [skew, ...more] = Object.values(fault.skews);
    const offset = skew?.kind === 'jump' && more.length === 0 ? { offset: Math.abs(skew.offsetMs) } : {};
    return { fault: `${name}@${on(Object.keys(fault.skews))}`, ...offset };
  }
  if (!('nodes' in fault)) return { fault: faultName(fault) };
  if ('rules' in fault) {
    const { files = null, nth = 1, delayMs = 0 } = fault.rules[0] ?? {};
    const placed = placeRuleOf(fault);
    if (placed !== null)
      return { fault: `${fault.variant}@${on(fault.nodes)}`, at: [writtenPlace(placed)], ...(nth > 1 && { nth }) };
    const ending = fault.ending === (fault.kind === 'crash' ? 'kill' : null) ? '' : `+${fault.ending}`;
    const text = `${name}${files === null ? '' : `=${files}`}${ending}@${on(fault.nodes)}`;
    return { fault: text, nth, ...(delayMs > 0 && { delay: delayMs }) };
  }
  const other = 'other' in fault && fault.other !== undefined ? { other: wordOf(fault.other) } : {};
  // The fault of a named process has `@` in its name.
  return { fault: `${name}${name.includes('@') ? ':' : '@'}${on(fault.nodes)}`, ...other };
}
