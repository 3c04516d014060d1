import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type PaxosRunPlan } from '#cluster-node/system';
import { isSameCommit, sourceCommit } from '#foundation';
import { nemesisEvent, nemesisLines } from '#harness/judge';
import { partialResults } from '#harness/report';
import type { ReportedRun, TestRunner } from '#harness/run';
import { otherVersionText, type RunEvent, type RunFiles, readObservations, runFiles } from '#harness/stored';
import { RunRecorder, relevantEvents } from '../../../diagram/index.ts';
import { SimEnvironment } from '../../../environment/sim-environment.ts';
import { builtInTest } from '../../built-in-test.ts';
import { type DiagramRequest } from '../../diagram/diagram-options.ts';
import { withDiagram } from '../../diagram/with-diagram.ts';
import { type Replayed } from '../replayed.ts';
import { differenceBetween, differenceInHistory } from './compare-runs.ts';

/** Opens a runner that stores its runs in `store`. */
export type OpenRunner = (store: string) => TestRunner & Disposable;

type SimulatedRun = Readonly<{ before: RunFiles; plan: PaxosRunPlan }>;

/**
 * Repeats a stored run of the simulator in a temporary directory, draws its events, and compares the history and the
 * traces and journals of all nodes byte by byte.
 * A run that ends early at an event is not judged: it counts as `invalid` only if an invariant check found a violation.
 */
export async function replaySimulatedRun(
  run: SimulatedRun,
  diagram: DiagramRequest,
  openRunner: OpenRunner,
): Promise<Replayed> {
  const store = mkdtempSync(join(tmpdir(), 'ballotproof-replay-'));
  try {
    using runner = openRunner(store);
    const again = new Repetition(run, diagram);
    const repeated = await again.repeat(runner);
    const commit = await sourceCommit();
    const isOfOtherCommit = !isSameCommit(partialResults(run.before).commit ?? commit, commit);
    const { verdict, result, sentence } = outcomeOf(run, repeated, {
      wasStopped: runner.stop.aborted,
      isOfOtherCommit,
    });
    const title = `${run.plan.scenario}, seed ${run.plan.seed}`;
    const text = withDiagram(again.recorder.events, diagram, { names: run.plan.nodes, title, after: [sentence] });
    return { verdict, result: { version: 1, ...result }, text };
  } finally {
    rmSync(store, { recursive: true, force: true });
  }
}

/** The result of a repetition: the whole run, or the part up to the requested event. */
type Repeated =
  | (ReportedRun & Readonly<{ kind: 'whole' }>)
  | Readonly<{
      kind: 'ended';
      files: RunFiles;
      /** Number of lines recorded in the history until then. */
      lines: number;
      until: number;
      objections: readonly string[];
    }>;

/** A running repetition, with its events collected. */
class Repetition {
  readonly recorder: RunRecorder;
  readonly #plan: PaxosRunPlan;
  readonly #until: number | undefined;
  readonly #past = new AbortController();
  #files: RunFiles | null = null;
  #lines = 0;

  constructor({ plan }: SimulatedRun, diagram: DiagramRequest) {
    const { until } = diagram;
    this.#plan = plan;
    this.#until = until;
    this.recorder = new RunRecorder({
      until,
      onPast: () => this.#past.abort(new Error(`event ${until} is past`)),
      relevant: (events) => relevantEvents(events, diagram, plan.nodes),
    });
  }

  async repeat(runner: TestRunner): Promise<Repeated> {
    const environment = new SimEnvironment(this.recorder);
    const observe = (event: RunEvent): void => this.#take(event);
    try {
      const carried = await runner.run(builtInTest(this.#plan), { abandon: this.#past.signal, environment, observe });
      return this.#ended() ?? { kind: 'whole', ...carried };
    } catch (error) {
      const ended = this.#ended();
      if (ended === null) throw error; // otherwise the run has ended at the requested event
      return ended;
    }
  }

  #ended(): Extract<Repeated, { kind: 'ended' }> | null {
    if (!this.#past.signal.aborted || this.#files === null || this.#until === undefined) return null;
    const objections = this.recorder.violations.map(({ judge, message }) => `${judge}: ${message}`);
    return { kind: 'ended', files: this.#files, lines: this.#lines, until: this.#until, objections };
  }

  #take(event: RunEvent): void {
    if (event.kind === 'opened') this.#files = runFiles(event.directory);
    if (event.kind !== 'op' || this.#past.signal.aborted) return;
    this.#lines += 1;
    const nemesis = nemesisEvent(event.op);
    if (nemesis === null) return;
    const { nodes: names } = this.#plan;
    for (const { nodes, ...told } of nemesisLines(nemesis, names)) {
      this.recorder.fault(
        names.flatMap((name, node) => (nodes.includes(name) ? [node] : [])),
        told,
      );
    }
  }
}

/** `isOfOtherCommit`: Ballotproof has changed since the stored run. */
type Circumstances = Readonly<{ wasStopped: boolean; isOfOtherCommit: boolean }>;

type Outcome = Omit<Replayed, 'text'> & Readonly<{ sentence: string }>;

function outcomeOf({ before, plan }: SimulatedRun, again: Repeated, circumstances: Circumstances): Outcome {
  if (again.kind === 'ended') {
    const { until, lines, objections } = again;
    const difference = differenceInHistory(before, again.files, lines);
    const [objection = null] = objections;
    const same =
      difference === null
        ? `As recorded: the same ${lines} lines of the history`
        : differenceText(difference, circumstances);
    const objected =
      objection === null
        ? 'no invariant check found a violation'
        : `an invariant check found a violation: ${objection}`;
    const seen = objection === null ? 'valid' : 'invalid';
    return {
      sentence: `Ended after event ${until}, without a verdict; ${objected}. ${same}.`,
      result: { difference, until, objection },
      verdict: difference === null ? seen : 'unknown',
    };
  }
  const { verdict } = again.judgement;
  const difference = differenceBetween(before, again.files, plan.nodes);
  return {
    sentence: `${comparison(before, difference, circumstances)}; ${verdict}.`,
    result: { difference, verdict },
    verdict: difference === null ? verdict : 'unknown',
  };
}

function comparison(before: RunFiles, difference: string | null, circumstances: Circumstances): string {
  if (difference === null) return 'As recorded: the same history, the same traces and the same journals, byte for byte';
  if (circumstances.wasStopped) return `Stopped before the end: ${difference}`;
  return readObservations(before)?.isInterrupted === true
    ? `The recorded run was interrupted, this one was not: ${difference}`
    : differenceText(difference, circumstances);
}

function differenceText(difference: string, { isOfOtherCommit }: Circumstances): string {
  return isOfOtherCommit ? `Not a repetition: ${otherVersionText}` : `This commit differs: ${difference}`;
}
