import type { OpType } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { Clock, Rng } from '#interfaces';
import { Deck } from '#nemesis';
import type { CommandRuns } from '../commands/command-runs.ts';
import { isDriver, isLoad, type Prefix, type TestCommand } from './test-commands.ts';

/** `performFaults` resolves when all are healed. `signal` ends the run early. */
export type TemplateRun = Readonly<{
  plan: Pick<RunPlan, 'timeLimitMs' | 'ratePerSecond' | 'concurrency'>;
  runs: CommandRuns<TestCommand>;
  performFaults: () => Promise<void>;
  /** Is called once, soon after `halfNs`, which is half of the time limit. */
  endFirstHalf: (halfNs: number) => void;
  clock: Clock;
  rng: Rng;
  signal: AbortSignal;
}>;

/** For a command that runs alone. */
const aloneMsMax = 600_000;
/** After the time limit, commands have as long again to end, and at least this long. */
const graceMsMin = 60_000;
/** A serial driver waits this long for the other drivers, some of which may never end. */
const drainMsMax = 10_000;
/** Parallel drivers start in bursts, so that short ones overlap too. */
const burstMax = 3;
const gapMsMin = 10;

/** Draws one template, and runs its commands as their prefixes say. */
export async function runTemplate(all: readonly TestCommand[], run: TemplateRun): Promise<void> {
  const { plan, runs, performFaults, clock, rng, signal } = run;
  const template = rng.pick([...new Set(all.filter(isLoad).map((command) => command.template))]);
  const commands = all.filter((command) => command.template === template);
  const having = (...prefixes: readonly Prefix[]): readonly TestCommand[] =>
    commands.filter(({ prefix, service }) => prefixes.includes(prefix) && service.life() !== null);

  const first = having('first');
  if (first.length > 0 && (await runAlone(rng.pick(first), run)) !== 'ok') return;

  const over = new AbortController();
  const load = startCommands(loadOf(commands, rng), { ...run, signal: AbortSignal.any([signal, over.signal]) });
  await Promise.all([performFaults(), clock.sleep(plan.timeLimitMs, signal).catch(() => undefined)]);
  over.abort();
  const hadDriver = await load;

  const endings = (): readonly TestCommand[] => [
    ...(hadDriver ? having('eventually') : []),
    ...(runs.isWhole ? having('finally') : []),
  ];
  const draw = (): TestCommand | null => (endings().length === 0 || signal.aborted ? null : rng.pick(endings()));
  let last = draw();
  if (last?.prefix === 'eventually') await runs.kill(`killed for ${last.name}`);
  else {
    await endWithin(Math.max(graceMsMin, plan.timeLimitMs), run);
    if (last === null || signal.aborted || !endings().includes(last)) last = draw();
  }
  if (last !== null) await runAlone(last, run);
}

/** A singleton driver is the only driver of its run. */
function loadOf(commands: readonly TestCommand[], rng: Rng): readonly TestCommand[] {
  const drivers = commands.filter(isDriver);
  const drawn = drivers.length === 0 ? null : rng.pick(drivers);
  return [
    ...(drawn?.prefix === 'singleton_driver' ? [drawn] : drivers.filter(({ prefix }) => prefix !== 'singleton_driver')),
    ...commands.filter(({ prefix }) => prefix === 'anytime'),
  ];
}

/** Starts drivers and `anytime_` commands until the signal aborts. Returns whether a driver has started. */
async function startCommands(
  commands: readonly TestCommand[],
  { plan: { ratePerSecond: rate, concurrency, timeLimitMs }, runs, endFirstHalf, clock, rng, signal }: TemplateRun,
): Promise<boolean> {
  const drivers = commands.filter(isDriver);
  const deck = new Deck(commands, rng, drivers.length > 0 ? drivers : commands);
  let hadDriver = false;
  let halfNs: number | null = clock.nowNs() + (timeLimitMs / 2) * 1e6;
  let waiting: Readonly<{ serial: TestCommand; untilNs: number }> | null = null;
  const mayStart = (command: TestCommand): boolean => {
    if (command.service.life()?.isPaused !== false) return false;
    if (command.prefix === 'anytime') return !runs.running.includes(command);
    if (command.prefix === 'singleton_driver') return !hadDriver;
    const busy = runs.running.filter(isDriver);
    if (command.prefix === 'serial_driver') return busy.length === 0;
    return waiting === null && busy.length < concurrency && busy.every(({ prefix }) => prefix === 'parallel_driver');
  };
  while (!signal.aborted && rate !== 0) {
    if (halfNs !== null && clock.nowNs() >= halfNs) {
      endFirstHalf(halfNs);
      halfNs = null;
    }
    if (waiting !== null && clock.nowNs() >= waiting.untilNs) waiting = null;
    const command: TestCommand = waiting !== null && mayStart(waiting.serial) ? waiting.serial : deck.deal();
    const wanted = command.prefix === 'parallel_driver' ? rng.int(1, burstMax) : 1;
    let started = 0;
    for (; started < wanted && mayStart(command); started++) {
      void runs.start(command);
      hadDriver ||= isDriver(command);
    }
    // A serial driver does not wait for another one, or the parallel drivers would never get a turn.
    const isBlocked = started === 0 && runs.running.some(({ prefix }) => prefix === 'parallel_driver');
    if (command.prefix === 'serial_driver')
      waiting = isBlocked ? (waiting ?? { serial: command, untilNs: clock.nowNs() + drainMsMax * 1e6 }) : null;
    const gapMs = rate === 'max' ? 0 : (2000 * rng.fraction() * Math.max(1, started)) / rate;
    await clock.sleep(Math.max(gapMsMin, gapMs), signal).catch(() => undefined);
  }
  if (halfNs !== null) endFirstHalf(halfNs);
  return hadDriver;
}

async function runAlone(command: TestCommand, run: TemplateRun): Promise<OpType> {
  const ended = run.runs.start(command);
  await endWithin(aloneMsMax, run);
  return ended;
}

/** Waits for the running commands, and kills those that take longer. */
async function endWithin(limitMs: number, { runs, clock, signal }: TemplateRun): Promise<void> {
  const done = new AbortController();
  const late = clock.sleep(limitMs, AbortSignal.any([signal, done.signal])).catch(() => undefined);
  await Promise.race([runs.idle(), late]);
  done.abort();
  const isOverdue = !signal.aborted;
  await runs.kill(isOverdue ? `killed after a wait of ${limitMs / 1000} s` : 'interrupted', { isOverdue });
}
