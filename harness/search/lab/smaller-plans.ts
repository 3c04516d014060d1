import { counted } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { type FaultPlan, type FaultStep, hasSeveralRoles, withSteps } from '#nemesis';
import { faultText, twiceAsFast, withoutWindow, withWindows } from './edit-plan.ts';
import type { Smaller } from './search.ts';

/** The plan of the same system on its first `count` nodes, with the same faults; null: the system cannot have that size. */
export type Resize = (plan: RunPlan, count: number) => RunPlan | null;

type Plans = Iterable<Smaller<RunPlan>>;

const timeLimitMinMs = 1000;
/** A fault of a shorter window could hardly be observed. */
const intervalMinMs = 2000;
/** With more windows, halves are tried before single ones. */
const singleWindowsMax = 8;

/** Plans with fewer faults, less time, fewer clients, keys or nodes, in this order. */
export function* smallerPlans(plan: RunPlan, resize: Resize): Plans {
  yield* fewerFaults(plan);
  yield* lessTime(plan);
  yield* fewerClients(plan);
  yield* fewerKeys(plan);
  yield* fewerNodes(plan, resize);
}

export function* fewerFaults(plan: RunPlan): Plans {
  const windows: readonly FaultStep[] = plan.schedule.steps;
  const count = windows.length;
  if (count === 0) return;
  yield { change: 'without faults', one: withWindows(plan, []) };
  const named = (step: FaultStep, index: number): string => `window ${index + 1} of ${count}, ${faultText(step.plan)}`;
  const middle = Math.ceil(count / 2);
  const halves = (count < 4 ? [] : [windows.slice(0, middle), windows.slice(middle)]).map((steps, half) => ({
    change: `only the ${half === 0 ? 'first' : 'last'} ${steps.length} of ${count} windows`,
    one: closedUp(plan, steps),
  }));
  const singles = (count < 2 ? [] : windows).map((step, index) => ({
    change: `only ${named(step, index)}`,
    one: closedUp(plan, [step]),
  }));
  yield* count > singleWindowsMax ? [...halves, ...singles] : [...singles, ...halves];
  for (const [index, step] of [...windows.entries()].toReversed()) {
    if (count > 1) yield { change: `without ${named(step, index)}`, one: withoutWindow(plan, index) };
    for (const part of step.plan.on === 'overlap' ? step.plan.parts : []) {
      const one = withWindows(plan, windows.with(index, { ...step, plan: part }));
      yield { change: `${faultText(part)} instead of ${named(step, index)}`, one };
    }
  }
}

/** The plan with only these windows, one after the other from the start. */
export function closedUp(plan: RunPlan, steps: readonly FaultStep[]): RunPlan {
  const { nemesisIntervalMs: intervalMs, timeLimitMs } = plan;
  const schedule = steps.map((step, index) => ({ ...step, atMs: index * intervalMs }));
  return { ...withWindows(plan, schedule), timeLimitMs: steps.length * intervalMs + (timeLimitMs % intervalMs) };
}

function* lessTime(plan: RunPlan): Plans {
  const { schedule, timeLimitMs, nemesisIntervalMs: intervalMs } = plan;
  const last = schedule.steps.at(-1);
  if (last === undefined) {
    for (const divisor of [8, 2]) {
      const shortMs = Math.max(timeLimitMinMs, Math.floor(timeLimitMs / divisor / 1000) * 1000);
      if (shortMs < timeLimitMs) yield { change: `${shortMs / 1000} s`, one: { ...plan, timeLimitMs: shortMs } };
    }
    return;
  }
  const closed = closedUp(plan, schedule.steps);
  if (closed.timeLimitMs < timeLimitMs) yield { change: `${closed.timeLimitMs / 1000} s, without gaps`, one: closed };
  const endMs = last.atMs + intervalMs;
  if (endMs + intervalMs <= timeLimitMs) {
    yield { change: `end after ${endMs / 1000} s`, one: { ...plan, timeLimitMs: endMs } };
  }
  if (intervalMs / 2 < intervalMinMs) return;
  yield { change: `windows of ${Math.round(intervalMs / 2) / 1000} s`, one: twiceAsFast(plan) };
}

function* fewerClients(plan: RunPlan): Plans {
  const { pipeline = 1, workload, register } = plan;
  const clients = plan.concurrency / pipeline;
  const least = workload.split(',').length;
  for (const count of new Set([least, least + 1, Math.ceil(clients / 2)])) {
    if (count < least || count >= clients) continue;
    const keysInUse = Math.ceil((register.keysInUse * count) / clients);
    const one = { ...plan, concurrency: count * pipeline, register: { ...register, keysInUse } };
    yield { change: counted(count, 'client'), one };
  }
}

/** The other workloads have a fixed number of keys. */
function* fewerKeys(plan: RunPlan): Plans {
  for (const name of ['register', 'append'] as const) {
    if (!plan.workload.split(',').includes(name)) continue;
    const options = plan[name];
    for (const keysInUse of new Set([1, Math.ceil(options.keysInUse / 2)])) {
      if (keysInUse >= options.keysInUse) continue;
      yield { change: `${counted(keysInUse, 'key')} for ${name}`, one: { ...plan, [name]: { ...options, keysInUse } } };
    }
  }
}

export function* fewerNodes(plan: RunPlan, resize: Resize): Plans {
  const { nodes, schedule, zones, linkDelaysMs } = plan;
  if (zones !== undefined || linkDelaysMs !== undefined || hasSeveralRoles(plan)) return;
  const least = schedule.steps.length === 0 ? 1 : 2;
  for (const count of new Set([least, nodes.length - 2, nodes.length - 1])) {
    if (count < least || count >= nodes.length) continue;
    const steps = schedule.steps.flatMap(({ replaced, ...step }) => {
      const fault = withoutNodes(step.plan, nodes.slice(count));
      const harsher = replaced && withoutNodes(replaced, nodes.slice(count));
      return fault === null ? [] : [{ ...step, plan: fault, ...(harsher && { replaced: harsher }) }];
    });
    const one = steps.length === schedule.steps.length ? resize(withSteps(plan, steps), count) : null;
    if (one !== null) yield { change: counted(count, 'node'), one };
  }
}

/** The fault in a cluster that lacks the nodes `gone`; null: it needs one of them. */
function withoutNodes(plan: FaultPlan, gone: readonly string[]): FaultPlan | null {
  if (plan.on === 'leader') return plan;
  if (plan.on !== 'nodes' || plan.fault.kind === 'quorums') return null;
  const { fault } = plan;
  if (fault.kind !== 'partition') {
    const text = JSON.stringify(fault);
    return gone.some((node) => text.includes(JSON.stringify(node))) ? null : { ...plan, target: null };
  }
  const cuts = Object.entries(fault.grudge)
    .map(([node, senders]) => [node, senders.filter((sender) => !gone.includes(sender))] as const)
    .filter(([node, senders]) => !gone.includes(node) && senders.length > 0);
  return cuts.length === 0 ? null : { ...plan, target: null, fault: { ...fault, grudge: Object.fromEntries(cuts) } };
}
