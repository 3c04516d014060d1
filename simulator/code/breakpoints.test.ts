import { expect, test } from 'vitest';
import type { Process } from '../processes/process.ts';

test('a breakpoint restores the code of a library that has replaced another one', { tags: ['simulator'] }, async () => {
  // These modules load only where the simulator runs.
  const [{ NativeBuffer }, { Breakpoints }] = await Promise.all([
    import('#simulator/tracer'),
    import('./breakpoints.ts'),
  ]);
  const { bytes, address } = new NativeBuffer(4);
  const own = { pid: process.pid, threads: new Set() } as Process;
  const breakpoints = new Breakpoints(address);
  const unloaded = { isSilent: false, isInherited: false, atBreakpoint: () => undefined };
  const loaded = { ...unloaded };
  bytes.fill(1);
  breakpoints.setLasting(own, unloaded, Float64Array.of(0));
  bytes.fill(2);
  breakpoints.setLasting(own, loaded, Float64Array.of(0));
  expect(bytes[0]).not.toBe(2);
  breakpoints.remove(own, loaded, Float64Array.of(0));
  expect([...bytes]).toEqual([2, 2, 2, 2]);
});
