import { SystemClock, waitUntil } from '#foundation';
import type { StopNote } from '#interfaces';
import type { NodeDriver, SignalledProcess } from './drivers.ts';
import type { Incarnation } from './node-ends.ts';

type StopParts = Readonly<{
  driver: NodeDriver;
  current(): Incarnation | null;
  /** Asks the node to end, and waits for its main process. False: that has not ended in time. */
  terminate(timeoutMs: number): Promise<boolean>;
}>;

/** Asks a node to end, and waits for all processes that have got the signal. The caller kills what is left. Returns what a report should say. */
export async function cleanStop(
  { driver, current, terminate }: StopParts,
  usualGraceMs: number,
): Promise<readonly StopNote[]> {
  const { node } = driver;
  const { signal = 'SIGTERM', graceMs = usualGraceMs } = (await driver.stopRule?.()) ?? {};
  const wrapper = wrapperIn(driver.signalled?.() ?? []);
  const life = current();
  const clock = new SystemClock();
  const leftMs = (): number => graceMs - clock.nowNs() / 1e6;
  // Without `exec`, the shell of a process ends at once, while its server may still save its data.
  const areGone = (): boolean => current() !== life || (driver.signalled?.() ?? []).length === 0;
  const hasEnded =
    (await terminate(graceMs)) && (await waitUntil(areGone, { timeoutMs: leftMs(), pauseShare: 1 / 10 }));
  const exit = life?.end?.exit;
  const isKilledByEngine = leftMs() <= 0 && exit !== undefined && 'signal' in exit && exit.signal === 'SIGKILL';
  return [
    ...(hasEnded && !isKilledByEngine
      ? []
      : [{ kind: 'killed', node, signal, graceMs, isContainer: driver.kind !== 'program' } as const]),
    ...(wrapper === null ? [] : [{ kind: 'children', node, ...wrapper } as const]),
  ];
}

/** A program that has started another one. The shell that runs the command of the definition does not count. */
function wrapperIn(all: readonly SignalledProcess[]): Readonly<{ parent: string; child: string }> | null {
  const programs = all.filter(({ commandLine }) => !commandLine.startsWith('/bin/sh\0-c\0'));
  for (const child of programs) {
    const parent = programs.find(({ pid }) => pid === child.parentPid);
    if (parent !== undefined && parent.commandLine !== child.commandLine)
      return { parent: parent.name, child: child.name };
  }
  return null;
}
