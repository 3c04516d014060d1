import { NativeBuffer, processor, syscall } from '#simulator/tracer';
import { RUSAGE_CHILDREN, RUSAGE_SELF, SYS } from '#simulator/tracer/constants';
import { type Field, rusage, timeval } from '#simulator/tracer/structures';
import { ReachedCode } from './code/reached-code.ts';
import type { CommandInput } from './control/command-input.ts';
import { Controller, tellCommand } from './control/control.ts';
import { type InnerProgram, NeedsTracing } from './inner/inner-controller.ts';
import { MS, SECOND } from './linux.ts';
import { lowLimits } from './machine/limits.ts';
import { killProcesses } from './processes/lifecycle.ts';
import { noteOutsideKill } from './processes/outside-signals.ts';
import type { EndReason, SimulationEnd, SimulationRequest } from './protocol.ts';
import { Refusal } from './refusals/refusal.ts';
import { Spin, TimingSpin } from './refusals/spin.ts';
import { Watchdog } from './refusals/watchdog.ts';
import { runWorld } from './run-world.ts';
import type { CoreChoice } from './sandbox/core-choice.ts';
import { hasPrivateNodes, saveNodeFolders } from './sandbox/private-nodes.ts';
import { World } from './world.ts';

/** What lasts from run to run. `cpuBeforeMs`: the time of the earlier runs. `program`: that of `inner` in the request. */
export type Supervisor = Readonly<{
  input: CommandInput;
  core: CoreChoice;
  cpuBeforeMs: number;
  program: InnerProgram | null;
}>;

/** Unwinds the supervisor from a wait for a thread. */
class Abandoned extends Error {}

const lookEveryNs = 50 * MS;

/** Performs one run in a prepared sandbox. Afterwards its programs have ended, and its files are saved. */
export function simulate(request: SimulationRequest, { input, core, cpuBeforeMs, program }: Supervisor): SimulationEnd {
  const world = newWorld(request, input, program);
  const memoryBytes: number[] = [];
  every(world, lookEveryNs, () => {
    processor.speedUpSwitches?.();
    if (input.look().hasEnded) world.end ??= { kind: 'abandoned' };
    // The run is spoiled, and a cancelled job waits for the end of that process.
    if (world.outsideSignal === 'SIGTERM')
      world.end ??= { kind: 'refused', sentence: 'a process was killed by SIGTERM' };
    if (input.takeStop()) world.control.send({ kind: 'stop' });
    core.reconsider(() => world.hosts.flatMap((host) => Array.from(host.threads(), ({ tid }) => tid)));
  });
  every(world, 60 * SECOND, () => memoryBytes.push(process.memoryUsage.rss()));
  processor.speedUpSwitches?.();
  const end = finish(world, run(world));
  for (const { clock } of world.hosts) clock.close();
  return { ...end, cpuMs: cpuMs() - cpuBeforeMs, memoryBytes: [...memoryBytes, process.memoryUsage.rss()] };
}

function newWorld(request: SimulationRequest, input: CommandInput, inner: InnerProgram | null): World {
  const watchdog = new Watchdog(() => {
    if (input.look().hasEnded) throw new Abandoned();
  });
  const world = new World(
    request,
    watchdog,
    (own) => new Controller(own, inner),
    (question) => {
      tellCommand(question);
      return input.answer() !== null;
    },
  );
  if (request.coverage !== undefined)
    world.reached = new ReachedCode(world, request.coverage, (program) => {
      tellCommand(program);
      return input.answer();
    });
  return world;
}

function run(world: World): EndReason {
  try {
    runWorld(world);
    return world.end ?? { kind: 'abandoned' };
  } catch (error) {
    if (error instanceof Abandoned) return { kind: 'abandoned' };
    if (error instanceof NeedsTracing) return { kind: 'refused', sentence: error.message, needsTracing: true };
    if (error instanceof TimingSpin) return { kind: 'refused', sentence: error.message, timesItself: true };
    if (error instanceof Spin && error.isBesideHold)
      return { kind: 'refused', sentence: error.message, isBesideHold: true };
    if (error instanceof Refusal) return { kind: 'refused', sentence: error.message };
    // Any call about a killed process may fail.
    for (const host of world.hosts) for (const one of host.processes.values()) noteOutsideKill(one);
    if (world.outsideSignal !== null)
      return { kind: 'refused', sentence: `a process was killed by ${world.outsideSignal}` };
    throw error;
  }
}

function finish(world: World, reason: EndReason): Omit<SimulationEnd, 'cpuMs' | 'memoryBytes'> {
  const { request } = world;
  const costs = world.costs.finish();
  const inspected = world.inspector?.close();
  const readBy = (readers: 'ofServers' | 'withHelpers'): readonly string[] => [
    ...new Set(world.nodes.flatMap(({ launches }) => launches.files[readers])),
  ];
  for (const host of world.hosts) killProcesses([...host.processes.values()]);
  for (const host of world.hosts) host.log.save();
  for (const { disk } of world.nodes) disk?.save();
  if (hasPrivateNodes(request)) saveNodeFolders(request);
  world.reached?.save();
  const offDisk = world.nodes.flatMap(({ uses }) => uses.offDisk);
  const threads = world.threadStacks.named();
  const holds = world.holds.summary();
  return {
    kind: 'ended',
    reason,
    ...(world.outsideSignal !== null && { outsideSignal: world.outsideSignal }),
    hash: world.trace.close(),
    calls: world.trace.calls,
    packets: world.trace.packets,
    simulatedMs: world.agenda.nowNs / MS,
    startBytes: world.startBytes,
    files: [...world.files].toSorted(),
    ...(world.listings.size > 0 && { listings: Object.fromEntries(world.listings) }),
    servers: world.nodes.map(({ launches }) => launches.firstServers),
    ...(request.listsSeen === true && {
      seen: [...world.seen],
      nodeFiles: [...world.nodeFiles],
      serverFiles: { ofServers: readBy('ofServers'), withHelpers: readBy('withHelpers') },
    }),
    ...(request.listsPlaces !== undefined && { places: world.aim.reached }),
    ...(world.exchanges !== null && { exchanges: world.exchanges.all }),
    ...(inspected !== undefined && { inspected }),
    ...(world.wantsCrashStacks && { crashes: world.crashStacks.named() }),
    ...(threads.length > 0 && { threads }),
    ...(world.chatter.loop !== null && { messageLoop: world.chatter.loop }),
    ...(costs !== null && { costs }),
    ...(holds !== null && { holds, holdLog: world.holds.log }),
    ...(world.holds.hasBusyThreads && { hasBusyThreads: true }),
    ...(world.request.tracesEffects === true && { hosts: world.request.nodes }),
    ...(offDisk.length > 0 && { offDisk }),
    ...(world.buildTimes.shown.size > 0 && { fileTimes: Object.fromEntries(world.buildTimes.shown) }),
    ...(world.wovenClasses?.isUsed === true && { hasWovenClasses: true }),
    ...(world.unseededPrograms.size > 0 && { unseededPrograms: [...world.unseededPrograms] }),
    machine: { processor: processor.seen(), lowLimits },
    needs: Object.fromEntries(world.nodes.map(({ name, needs }) => [name, [...needs]])),
    gaps: world.gaps.list((port) => world.network.tcp.isKnown(port) || world.network.udp.isKnown(port)),
  };
}

function every(world: World, intervalNs: number, act: () => void): void {
  world.agenda.after(intervalNs, () => {
    every(world, intervalNs, act);
    act();
  });
}

/** Of this process and of those that have ended. */
function cpuMs(): number {
  const usage = new NativeBuffer(rusage.sizeof);
  const sumOf = (part: Field): number =>
    part.get(usage.bytes, rusage.ru_utime.offset) + part.get(usage.bytes, rusage.ru_stime.offset);
  return [RUSAGE_SELF, RUSAGE_CHILDREN].reduce((sum, who) => {
    syscall(SYS.getrusage, who, usage.address);
    return sum + sumOf(timeval.tv_sec) * 1000 + Math.round(sumOf(timeval.tv_usec) / 1000);
  }, 0);
}
