import { realpathSync } from 'node:fs';
import { checkJournals, type PaxosRunPlan, paxosProfile } from '#cluster-node/system';
import {
  type CheckedClaims,
  checkRunClaims,
  type DefinedRunPlan,
  definedProfile,
  isMaelstromSource,
  maelstromProfile,
  storedOwnWorkload,
} from '#definitions';
import type { JudgedRun } from '#harness/judge';
import type { RepeatableRun } from '#harness/search';
import { type RunFiles, readPlan, runFiles } from '#harness/stored';
import type { QuorumSystem } from '#quorums';
import { marksDefinition, marksName } from '#workloads';
import { controller, storedSource, storedWorkloads } from './load-definition.ts';

/** A stored run, with the tools that its system has for it. */
export type RunWithTools = JudgedRun &
  Readonly<{
    /** Checks only the promises, votes and choices of the nodes. `asked` null: against the quorums of the run. @throws UsageError */
    checkClaims(asked: QuorumSystem | null): Promise<CheckedClaims>;
    /** The run, if `command` works on its plan. Null: the system has a more exact way. `source`: replaces its `--system`. */
    repeatable(command: 'replay' | 'shrink', source?: string): Promise<RepeatableRun | null>;
    /** The plan with the rules and variants of the protocol, as the specification needs them; absent: they are unknown. */
    protocolPlan?: PaxosRunPlan;
  }>;

/** Reads a stored run. A plan that names no system is one of the built-in node. @throws OperatingError RUN_UNREADABLE */
export function readRun(files: RunFiles): RunWithTools {
  const stored = readPlan(files);
  if ('system' in stored) return definedRun(files, stored as DefinedRunPlan);
  const plan = stored as PaxosRunPlan;
  return {
    files,
    plan,
    profile: paxosProfile(plan),
    checkClaims: (asked) => checkJournals(files, plan, asked),
    repeatable: async (command) => (await import('./repeatable-runs.ts')).repeatablePaxosRun(files, plan, command),
    protocolPlan: plan,
  };
}

/** The stored run in `directory`, if `command` works on its plan. @throws OperatingError RUN_UNREADABLE */
export function repeatableRun(
  directory: string,
  command: 'replay' | 'shrink',
  source?: string,
): Promise<RepeatableRun | null> {
  return readRun(runFiles(realpathSync(directory))).repeatable(command, source); // a link such as `latest` may move
}

function definedRun(files: RunFiles, plan: DefinedRunPlan): RunWithTools {
  const { ownOperations, markedWrite } = plan.system;
  const custom = async () =>
    (ownOperations ?? markedWrite) !== undefined
      ? {
          ...(ownOperations && storedOwnWorkload(ownOperations)),
          ...(markedWrite !== undefined && { [marksName]: marksDefinition(markedWrite) }),
        }
      : storedWorkloads(storedSource(files, plan.system.source));
  const profile = definedProfile(plan, custom, controller);
  const run = { files, plan, profile: isMaelstromSource(profile.source) ? maelstromProfile(plan, profile) : profile };
  return {
    ...run,
    checkClaims: (asked) => checkRunClaims(files, plan, asked),
    repeatable: async (_, source) => (await import('./repeatable-runs.ts')).repeatableDefinedRun(run, source),
  };
}
