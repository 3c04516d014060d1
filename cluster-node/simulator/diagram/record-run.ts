import { nodeNames } from '#quorums';
import { simulate } from '../hunt/simulate.ts';
import type { ScenarioOptions, SimOutcome, SimScenario } from '../scenario/index.ts';
import { faultWords } from './fault-words.ts';
import type { RecordedEvent } from './recorded-event.ts';
import { RunRecorder } from './run-recorder.ts';

/** The outcome of a run, and its events in their order. */
export type RecordedRun = Readonly<{ names: readonly string[]; outcome: SimOutcome; events: readonly RecordedEvent[] }>;

/** Runs a scenario and records its events. Recording does not affect the run. */
export function recordRun(
  scenario: SimScenario,
  options: Pick<ScenarioOptions, 'until' | 'oracles'> = {},
): RecordedRun {
  const observer = new RunRecorder();
  const outcome = simulate(scenario, { ...options, observer });
  const names = nodeNames(scenario.system);
  const events = inOrder(observer.events, faultsOf(scenario, outcome, names));
  const { violation } = outcome;
  if (violation === null) return { names, outcome, events };
  const { atMs, atEvent, judge, message } = violation;
  const end: RecordedEvent = { atMs, eventNumber: atEvent, kind: 'violation', judge, message };
  return { names, outcome, events: [...events, end] };
}

/** The beginnings and ends of faults, up to the end of the run. */
function faultsOf(scenario: SimScenario, outcome: SimOutcome, names: readonly string[]): readonly RecordedEvent[] {
  const { healAtMs } = scenario;
  const rows = scenario.faults.flatMap((fault, place): RecordedEvent[] => {
    const leader = outcome.leaders.find((one) => one.fault === place)?.leader;
    const described = faultWords(fault, names, leader);
    if (described === null || fault.atMs >= healAtMs) return [];
    const nodes = described.nodes.map((node) => names.indexOf(node));
    const begin: RecordedEvent = { atMs: fault.atMs, eventNumber: 0, kind: 'fault', nodes, words: described.words };
    const endMs = described.forMs === null ? healAtMs : fault.atMs + described.forMs;
    return endMs >= healAtMs
      ? [begin]
      : [begin, { ...begin, atMs: endMs, words: `ended: ${described.words}`, ends: described.words }];
  });
  const healed: RecordedEvent = {
    atMs: healAtMs,
    eventNumber: 0,
    kind: 'fault',
    nodes: names.map((_, node) => node),
    words: 'everything is healed',
    ends: true,
  };
  return [...rows, healed].filter(({ atMs }) => atMs <= outcome.endedAtMs).sort((a, b) => a.atMs - b.atMs);
}

/** A fault comes before other events at the same time, and has the number of the preceding event. */
function inOrder(events: readonly RecordedEvent[], faults: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const all: RecordedEvent[] = [];
  let next = 0;
  let eventNumber = 0;
  const take = (untilMs: number): void => {
    for (let fault = faults[next]; fault !== undefined && fault.atMs <= untilMs; fault = faults[next]) {
      all.push({ ...fault, eventNumber });
      next += 1;
    }
  };
  for (const event of events) {
    take(event.atMs);
    all.push(event);
    eventNumber = event.eventNumber;
  }
  take(Number.POSITIVE_INFINITY);
  return all;
}
