import { join } from 'node:path';
import { invariant } from '#foundation';
import type { Exit, ProcessSetup, System } from '#interfaces';
import { ask, nodePlaces } from '#simulator';
import { finishOnce } from '../once/finish-once.ts';
import { loneStart } from '../once/once-key.ts';
import { writeStartFiles } from '../prepared-command.ts';
import type { ControllerEvents } from './controller-events.ts';
import { nodeVariables } from './fixed-variables.ts';
import { ImageDriver } from './image-driver.ts';
import type { PreparedServices } from './service.ts';
import { SupervisedContainer } from './supervised-container.ts';

/** The variable that tells a controller to run only `once`, and of which node. */
export const onceVariable = 'BALLOTPROOF_ONCE';

const firstPort = 20_000;

/** The work of the controller in the simulation that runs `once` of a node. @throws UsageError */
export async function controlOnce(system: System, node: string, events: ControllerEvents): Promise<void> {
  const exited =
    system.process === undefined
      ? startImage(system, node, events)
      : startProgram(system, system.process, node, events);
  const signal = (name: NodeJS.Signals): void => ask('signal', node, name);
  const saveLog = async (): Promise<void> => ask('saveLog', node);
  await finishOnce(exited, { node, files: nodePlaces(node), signal, saveLog }, system);
}

function startProgram(system: System, setup: ProcessSetup, node: string, events: ControllerEvents): Promise<Exit> {
  const { data, own } = nodePlaces(node);
  const ports = Array.from({ length: 1 + (setup.portNames?.length ?? 0) }, (_, at) => firstPort + at);
  const start = loneStart(system, node, { dataDirectory: data, filesFolder: join(own, 'files'), ports });
  const command = setup.once?.(start) ?? null;
  invariant(command !== null, 'the command has checked that the node has a step');
  ask('begin', { [node]: ports }, []);
  writeStartFiles(setup, start, (path) => ask('pathOf', node, path));
  ask('start', node, { ...command, env: nodeVariables(node, command) });
  return events.exitOf(node);
}

function startImage(system: System, node: string, events: ControllerEvents): Promise<Exit> {
  const { container: setup } = system;
  const service = (ask('prepared') as PreparedServices).services.find(({ name }) => name === node);
  invariant(setup !== undefined && service !== undefined, 'a node without a program has an image');
  const container = new SupervisedContainer(service, events);
  return new ImageDriver({ container, system, setup, events }).startOnce();
}
