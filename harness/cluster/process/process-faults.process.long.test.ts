import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { ActiveFault, Fault, ProcessSetup } from '#interfaces';
import { probeLink } from '../injectors/links/probe-link.ts';
import { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import { NodeFaultInjector } from '../injectors/node-fault-injector.ts';
import { OwnedProcesses } from '../left-overs/owned-processes.ts';
import { Node } from '../node.ts';
import { NodeFolders } from '../node-folders.ts';
import { standInSystem } from '../testing/stand-in-system.ts';
import { ProcessDriver } from './process-driver.ts';

const never = new AbortController().signal;
const nodes = ['n1', 'n2'];

/** A node that receives no signals, or none of the named ones. */
class DeafNode extends Node {
  readonly lost: NodeJS.Signals[] = [];

  override signal(name: NodeJS.Signals): void | Promise<void> {
    if (!this.lost.includes(name)) return super.signal(name);
  }
}

let directory = '';
let network: ProxyNetwork;
let folders: NodeFolders;
let owned: OwnedProcesses;
let processes: DeafNode[] = [];

beforeEach(async () => {
  directory = testFolder('fault-injector-');
  network = await ProxyNetwork.open(nodes);
  owned = new OwnedProcesses(directory, 'run-1');
  const system = standInSystem(nodes);
  folders = new NodeFolders({ runDirectory: directory });
  const setup = system.process as ProcessSetup;
  const shared = {
    system,
    setup,
    folders,
    network,
    namedPorts: new Map(),
    owned,
    interposition: null,
    hasDisk: false,
  };
  const unheard = { all: [], onReady: () => {}, onEvent: () => {}, onUnexpectedExit: () => {}, onDeviation: () => {} };
  processes = nodes.map(
    (node) =>
      new DeafNode({
        driver: new ProcessDriver({ node, ...shared }),
        system,
        occasion: async () => 'first',
        ...unheard,
      }),
  );
  await Promise.all(processes.map((node) => node.start(20_000, never)));
});

afterEach(async () => {
  for (const node of processes) {
    await node.close();
  }
  await network[Symbol.asyncDispose]();
  owned[Symbol.dispose]();
  await folders[Symbol.asyncDispose]();
});

describe('the probe detects a sabotaged fault:', () => {
  test('a cut that is ignored', async () => {
    network.proxy({ from: 'n1', to: 'n2' }).cut = () => {};
    const fault = await inject({ kind: 'partition', variant: 'trial', grudge: { n1: ['n2'], n2: ['n1'] } });
    expect(await fault.probe(never)).toEqual({
      effective: false,
      healed: false,
      evidence: '1 of 2 links let nothing pass; pass: n1→n2',
    });
  });

  test('a cut that is not healed', async () => {
    network.proxy({ from: 'n1', to: 'n2' }).heal = () => {};
    const fault = await inject({ kind: 'partition', variant: 'trial', grudge: { n1: ['n2'], n2: ['n1'] } });
    expect(await fault.probe(never)).toMatchObject({ effective: true });
    await fault.heal(never);
    expect(await fault.probe(never)).toMatchObject({ effective: false, healed: false });
  });

  test('a partition that cuts nothing', async () => {
    const fault = await inject({ kind: 'partition', variant: 'trial', grudge: { n1: [] } });
    expect(await fault.probe(never)).toMatchObject({ effective: false });
  });

  test('a kill whose signal is not sent', async () => {
    processes[0]?.lost.push('SIGKILL');
    const fault = await inject({ kind: 'kill', nodes });
    const seen = await fault.probe(never);
    expect(seen).toMatchObject({ effective: false, healed: false });
    expect(seen.evidence).toMatch(/^n1 is still running as pid \d+; n2, pid \d+, is gone$/);
  });

  test('a kill after which the node is restarted', async () => {
    const fault = await inject({ kind: 'kill', nodes });
    await processes[1]?.start(20_000, never);
    const seen = await fault.probe(never);
    expect(seen).toMatchObject({ effective: false, healed: false });
    expect(seen.evidence).toMatch(/n2 restarted as pid \d+ and is ready$/);
  });

  test('a killed node that is not restarted', async () => {
    const fault = await inject({ kind: 'kill', nodes });
    expect(await fault.probe(never)).toMatchObject({ effective: true, healed: false });
  });

  test('a kill of a node that was already down', async () => {
    await processes[0]?.signal('SIGTERM');
    await processes[0]?.kill();
    const fault = await inject({ kind: 'kill', nodes: ['n1'] });
    expect(await fault.probe(never)).toMatchObject({
      effective: false,
      evidence: 'n1 was already down before the kill',
    });
    await fault.heal(never);
    expect(processes[0]?.isRunning).toBe(false);
  });

  test('a pause whose signal is not sent', async () => {
    processes[0]?.lost.push('SIGSTOP');
    const fault = await inject({ kind: 'pause', nodes });
    const seen = await fault.probe(never);
    expect(seen).toMatchObject({ effective: false, healed: false });
    expect(seen.evidence).toMatch(/^n1, pid \d+, is in state [^T] and is ready; n2, pid \d+, is in state T and /);
  });

  test('a pause that ends early', async () => {
    const fault = await inject({ kind: 'pause', nodes });
    await processes[1]?.signal('SIGCONT');
    await processes[1]?.ready(20_000, never);
    expect(await fault.probe(never)).toMatchObject({ effective: false, healed: false });
  });
});

test('a link cut by two partitions works only after both are healed', async () => {
  const injector = newInjector();
  const one = await injector.inject({ kind: 'partition', variant: 'one', grudge: { n2: ['n1'] } }, never);
  const both = await injector.inject({ kind: 'partition', variant: 'two', grudge: { n2: ['n1', 'clients'] } }, never);
  await both.heal(never);
  expect(await one.probe(never)).toMatchObject({ effective: true, healed: false });
  expect(await both.probe(never)).toEqual({
    effective: false,
    healed: false,
    evidence: '1 of 2 links let nothing pass; pass: clients→n2',
  });
  await one.heal(never);
  expect(await both.probe(never)).toMatchObject({ effective: false, healed: true });
});

test('a fault that fails partway through is healed by healAll', async () => {
  const injector = newInjector();
  const link = network.proxy({ from: 'n2', to: 'n1' });
  const cut = link.cut.bind(link);
  link.cut = () => {
    cut();
    throw new Error('the cut broke');
  };
  const fault: Fault = { kind: 'partition', variant: 'trial', grudge: { n2: ['n1'], n1: ['n2'] } };
  await expect(injector.inject(fault, never)).rejects.toThrow('the cut broke');
  link.cut = cut;
  await injector.healAll(never);
  expect(await probeLink(network.proxy({ from: 'n1', to: 'n2' }))).toBe('passes');
  expect(await probeLink(link)).toBe('passes');
});

function inject(fault: Fault): Promise<ActiveFault> {
  return newInjector().inject(fault, never);
}

function newInjector(): NodeFaultInjector {
  return new NodeFaultInjector({
    nodes: processes,
    links: network,
    readyTimeoutMs: 20_000,
    clock: new SystemClock(),
  });
}
