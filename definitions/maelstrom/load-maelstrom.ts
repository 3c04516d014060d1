import { basename } from 'node:path';
import { invariant, seededRng, UsageError } from '#foundation';
import type { PlannedTest, RunPlan } from '#harness/plan';
import type { Capability } from '#interfaces';
import { equalNodes, withSteps } from '#nemesis';
import type { SystemDefinition } from '../definition.ts';
import type { LoadedDefinition } from '../definition-file.ts';
import { fixedOffer } from '../hunt-offer.ts';
import { majorities } from '../quorums/majority.ts';
import { type DefinedRunPlan, type TestedDefinition, testedDefinition } from '../tested-definition.ts';
import { initSeconds, MaelstromNodes } from './maelstrom-nodes.ts';
import { maelstromProfile } from './maelstrom-profile.ts';
import { maelstromSettings, settingDefaults } from './maelstrom-settings.ts';
import { nodeCommand, programOf, requireExecutable, sourceOf } from './node-program.ts';
import { protocols } from './requests.ts';

/** No fault of links, disks or connections can reach these nodes. */
const capabilities: readonly Capability[] = ['process', 'simulation', 'clock', 'suspension', 'gate'];
/** These wait for the nodes to agree, and then read through each. */
const eventual: readonly string[] = ['broadcast', 'g-set', 'g-counter', 'pn-counter', 'kafka'];
const agreeMs = 10_000;
/** As in Maelstrom, both directions of a link are cut, and no client is. */
const partitions = ['isolate', 'halves', 'random-halves', 'ring'];
const otherPartitions = ['bridge', 'deaf', 'mute', 'clients'].map((variant) => `partition:${variant}`);

/** The definition of the node that `--system maelstrom:PROGRAM` names. @throws UsageError */
export function loadMaelstrom(source: string): LoadedDefinition {
  requireExecutable(programOf(source));
  const whole = sourceOf(programOf(source));
  return { name: basename(programOf(whole)), source: whole, definition: definitionOf(whole, null), adapted };
}

/** `nodes` null: it serves only for plans. */
function definitionOf(source: string, nodes: MaelstromNodes | null): SystemDefinition {
  const running = (): MaelstromNodes => {
    invariant(nodes !== null, 'a run has a definition of its own');
    return nodes;
  };
  return {
    nodes: 5,
    settings: settingDefaults,
    startSeconds: initSeconds,
    load: { rate: '5', concurrency: '1n' },
    hunt: { without: [...otherPartitions, 'kill', 'restart', 'starve'] },
    process: ({ data }, settings) => nodeCommand(programOf(source), maelstromSettings(settings).args, data),
    // Nothing is asked, so this is also true of a paused node.
    ready: async ({ name }) => running().isReady(name) && 'listening',
    workloads: Object.fromEntries(
      Object.keys(protocols).map((workload) => [workload, ({ name }) => running().session(name, workload)]),
    ),
  };
}

function adapted({ adapted: _adapted, ...loaded }: LoadedDefinition): TestedDefinition {
  const plain = testedDefinition(loaded);
  return {
    ...plain,
    hunt: fixedOffer(plain.hunt),
    presets: Object.keys(protocols).map((workload) => ({ name: workload, description: '', options: { workload } })),
    plan: (given, preset) => {
      const { workload = '' } = given;
      if (workload.includes(','))
        throw new UsageError(`--workload ${workload}: a node for Maelstrom takes one workload.`);
      const planned = plain.plan(given, preset);
      const { nodes, lists, latencyMs } = maelstromSettings(planned.own.system.set);
      const can = new Set(capabilities.filter((capability) => planned.can.has(capability)));
      // Scenes draw majorities. The nodes still promise no progress with them.
      if (given.nemesis?.includes('quorum:scenes') === true) can.add('known-quorums');
      return {
        ...planned,
        ...equalNodes(nodes?.slice(0, planned.nodes.length) ?? planned.nodes.map((_node, place) => `n${place}`)),
        can,
        ...(can.has('known-quorums') && { quorums: majorities(planned.nodes.length) }),
        own: { system: { ...planned.own.system, ...(eventual.includes(workload) && { agreeMs }) } },
        defaults: {
          ...planned.defaults,
          nemesis: 'none',
          ...(workload === 'lin-kv' && { opTimeout: `${Math.max(1000, 10 * latencyMs)}ms` }),
        },
        append: lists,
        partitions,
        revised,
        noClientAdvice: () => 'These are the workloads of Maelstrom.',
      };
    },
    open: (plan) => opened(loaded, plan),
  };
}

/**
 * The run tries no clients first, because nodes need not serve any yet. Each fault moves to the middle of
 * its window, so that there is work before and after it. As in Maelstrom, the last one may also last to the end, where no later
 * operation repairs what it has dropped.
 */
function revised({ warmUpMs: _warmUp, ...plan }: RunPlan): RunPlan {
  const { schedule, nemesisIntervalMs, register, concurrency, nodes } = plan;
  const quarterMs = schedule.kind === 'dense' ? 0 : Math.floor(nemesisIntervalMs / 4);
  const isLate = eventual.includes(plan.workload) && seededRng(plan.seed).fork('last fault').fraction() < 0.5;
  const shiftMs = (place: number): number => (isLate && place === schedule.steps.length - 1 ? 2 : 1) * quarterMs;
  const shifted = schedule.steps.map((step, place) => ({ ...step, atMs: step.atMs + shiftMs(place) }));
  return {
    ...withSteps(plan, shifted),
    register: { ...register, keysInUse: Math.max(1, Math.floor(concurrency / (2 * nodes.length))) },
  };
}

function opened(loaded: LoadedDefinition, plan: DefinedRunPlan): PlannedTest {
  const settings = maelstromSettings(plan.system.set);
  const rng = seededRng(plan.seed).fork('maelstrom');
  const nodes = new MaelstromNodes({ name: loaded.name, nodes: plan.nodes, workload: plan.workload, settings, rng });
  const { system, profile } = testedDefinition({ ...loaded, definition: definitionOf(loaded.source, nodes) }).open(
    plan,
  );
  invariant(system.process !== undefined, 'the definition has a process');
  return {
    plan,
    profile: maelstromProfile(plan, profile),
    system: {
      ...system,
      ...(plan.schedule.kind === 'scenes' && { quorums: majorities(plan.nodes.length) }),
      // Such a program has no definition that could allow it.
      process: { ...system.process, reachesOutside: true, router: (place) => nodes.open(place) },
      prepare: () => nodes.prepare(),
      failedStart: (failure) => nodes.failedStart(failure),
    },
  };
}
