import { errorLine, orElse, type Secrets, seededRng, UsageError } from '#foundation';
import {
  ControllerEvents,
  type ControllerMessage,
  controlOnce,
  onceVariable,
  SupervisedEnvironment,
  supervisedInterferences,
} from '#harness/cluster';
import type { PlannedTest, RunPlan } from '#harness/plan';
import { maskInStore, type RunEvent, readObservations, readPlan, runFiles } from '#harness/stored';
import { ask, places } from '#simulator';
import { testCluster } from './test-cluster.ts';

/** Each message costs a stop, so operations are passed on in batches. */
const eventsPerMessage = 100;

/**
 * The work of the controller inside a simulation: it tests the cluster as in any run. Its timers, sockets and child processes are
 * simulated, so clients of all kinds need no change. `open` finds the system of the plan. `workOf` names other work for the cluster
 * of a plan, such as a measurement; null: the plan is a test.
 */
export async function controlSimulation(
  open: (plan: RunPlan, secrets: Secrets) => Promise<PlannedTest>,
  workOf: (plan: RunPlan) => typeof testCluster | null = () => null,
): Promise<void> {
  const files = runFiles(places.run);
  const controllerEvents = new ControllerEvents();
  const events: RunEvent[] = [];
  const observe = (event: RunEvent): void => {
    if (events.push(event) >= eventsPerMessage || event.kind !== 'op')
      tell({ kind: 'events', events: events.splice(0) });
  };
  try {
    const plan = readPlan(files);
    const rng = seededRng(plan.seed).fork('clients of the definition');
    Math.random = () => rng.fraction(); // the seeded one of V8 differs between versions of Node
    ask('realign');
    const test = await open(plan, ask('secrets'));
    maskInStore(files.directory, test.system.secrets ?? {}, JSON.stringify(plan));
    ask('realign');
    const onceOf = process.env[onceVariable];
    if (onceOf !== undefined) return await controlOnce(test.system, onceOf, controllerEvents);
    const environment = new SupervisedEnvironment(controllerEvents);
    const { stop } = controllerEvents;
    await (workOf(test.plan) ?? testCluster)(
      { id: 'simulated', files },
      {
        ...test,
        environment,
        stop,
        abandon: new AbortController().signal,
        observe,
        interferences: supervisedInterferences,
        onStuck: () => ask('readThreadStacks'),
      },
    );
  } catch (error) {
    const isUsage = error instanceof UsageError;
    tell({ kind: 'failed', isUsage, sentence: isUsage ? error.message : errorLine(error) });
  }
  if (orElse(() => readObservations(files)?.unexpectedExits.length ?? 0, 0) > 0) ask('wantCrashStacks');
}

function tell(message: ControllerMessage): void {
  ask('tell', message);
}
