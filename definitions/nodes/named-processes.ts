import { scriptQuoted, waitUntil } from '#foundation';
import type { ClusterNode, CustomFault, NodeControl } from '#interfaces';
import type { SystemDefinition } from '../definition.ts';

/** In a node's log when a named process has ended without a fault. It omits the word before it, which may be hidden as part of a secret. */
export const processEndAlarm = 'a process ended by itself';

const signalTimeoutMs = 5000;
const everyMs = 100;

/**
 * Shell lines that start a named process in the background. It gets a process group, so that signals also reach its children. Its launcher
 * also starts it again after a kill, so that it keeps the node's output, wherever that goes. While `mayEndFile` exists, a fault
 * explains an exit, and the launcher starts the process again every second.
 */
export function launchScript(name: string, command: string, mayEndFile: string): string {
  const { launcher, pid, killed, down } = filesOf(name);
  const watched = [
    'while :; do',
    `setsid sh -c ${scriptQuoted(`echo $$ >${pid}\n${command}`)}`,
    `status=$?; rm -f ${pid}`,
    `if rm ${killed} 2>/dev/null; then :`,
    ...exitBranches(name, mayEndFile),
    `while [ -e ${down} ]; do sleep 0.1 2>/dev/null || sleep 1; done`,
    'done',
  ].join('\n');
  return `rm -f ${pid} ${killed} ${down}; printf '%s\\n' ${scriptQuoted(watched)} >${launcher}; sh ${launcher} &\n`;
}

/** The named processes that run beside `process`. Those of a definition with `command` are written for its image. */
export function localProcesses({
  command,
  process,
  processes = {},
}: SystemDefinition): NonNullable<SystemDefinition['processes']> {
  return command === undefined && process !== undefined ? processes : {};
}

/**
 * As `launchScript`, for a node without a container. The process stays in the process group of the node, so that the faults of the node
 * reach it. Its launcher is no child of the node's command, which may wait for all its children.
 */
export function localLaunchScript(name: string, command: string, mayEndFile: string): string {
  return [
    '(while :; do',
    `/bin/sh -c ${scriptQuoted(command)}`,
    // A fault may kill the processes of a node one by one, and reach the launcher last.
    'status=$?; [ $status != 137 ] || sleep 0.1',
    // An exit after that of the node's command is only a consequence.
    'if ! kill -0 $$ 2>/dev/null || grep -qs "^State:.Z" /proc/$$/status; then exit',
    ...exitBranches(name, mayEndFile),
    'done &)\n',
  ].join('\n');
}

function exitBranches(name: string, mayEndFile: string): readonly string[] {
  return [
    `elif [ -e ${scriptQuoted(mayEndFile)} ]; then echo "ballotproof: ${name} ended during a fault, with status $status"; sleep 1`,
    `else echo "ballotproof: ${processEndAlarm}: ${name}, with status $status"; exit; fi`,
  ];
}

/** The faults `kill@NAME` and `pause@NAME` for each named process. */
export function processFaults(definition: SystemDefinition): Readonly<Record<string, CustomFault>> {
  return Object.fromEntries(
    Object.keys(definition.processes ?? {}).flatMap((name) => {
      // The general refusal would advise containers, which such a definition does not have.
      const refusal = Object.hasOwn(localProcesses(definition), name) && {
        needsContainers: false,
        objection: () =>
          `without an image, a fault hits all processes of a node; to hit ${name} alone, make it one of "roles"`,
      };
      const { pid, killed, down } = filesOf(name);
      const send = (signal: string): string => `kill -${signal} -$(cat ${pid})`;
      const kill = `touch ${killed} ${down}; ${send('KILL')}`;
      return [
        [`kill@${name}`, { ...processFault(name, 'gone', { inject: kill, heal: `rm -f ${down}` }), ...refusal }],
        [
          `pause@${name}`,
          { ...processFault(name, 'stopped', { inject: send('STOP'), heal: send('CONT') }), ...refusal },
        ],
      ];
    }),
  );
}

type ProcessState = 'running' | 'stopped' | 'gone';

function processFault(
  name: string,
  hit: ProcessState,
  scripts: Readonly<Record<'inject' | 'heal', string>>,
): CustomFault {
  const change =
    (script: string, wanted: ProcessState): CustomFault['inject'] =>
    (control, victims) =>
      Promise.all(
        victims.map(async (victim) => {
          await control.run(victim, script);
          const isThere = async (): Promise<boolean> => (await stateOf(name, victim, control)) === wanted;
          await waitUntil(isThere, { timeoutMs: signalTimeoutMs, everyMs });
        }),
      );
  return {
    inject: change(scripts.inject, hit),
    heal: change(scripts.heal, 'running'),
    probe: async (control, victims) => {
      const states = await Promise.all(victims.map((victim) => stateOf(name, victim, control)));
      return {
        isInForce: states.every((state) => state === hit),
        evidence: victims.map((victim, place) => `${name} of ${victim.name} is ${states[place]}`).join(', '),
      };
    },
  };
}

async function stateOf(name: string, node: ClusterNode, { run }: NodeControl): Promise<ProcessState> {
  const read = (): Promise<string> => run(node, `cat /proc/$(cat ${filesOf(name).pid})/status || true`);
  const status = await read();
  const letter = /^State:\s+(\w)/m.exec(status)?.[1] ?? 'Z';
  if (letter === 'T') return 'stopped';
  // A traced process shows `t` when it is paused, and also for a moment at each system call.
  if (letter === 't')
    return /^voluntary.*/m.exec(status)?.[0] === /^voluntary.*/m.exec(await read())?.[0] ? 'stopped' : 'running';
  return letter === 'Z' ? 'gone' : 'running';
}

/** Paths in the container. `killed` exists from a kill until the launcher has seen the exit, `down` until the fault is healed. */
function filesOf(name: string): Readonly<Record<'launcher' | 'pid' | 'killed' | 'down', string>> {
  const stem = `/tmp/ballotproof-${name}`;
  return { launcher: `${stem}.sh`, pid: `${stem}.pid`, killed: `${stem}.killed`, down: `${stem}.down` };
}
