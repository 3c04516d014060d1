import type Docker from 'dockerode';
import { unlessRefused } from './engine.ts';

/** On a container in the network of another one that this project has not created: the id of that one. */
export const visitedLabel = 'ballotproof.visits';

const gone = [404];
/** It runs, or is not paused, as it should be. */
const alreadyDone = [304, 409, 500];

/**
 * Ends all faults in the containers that a cluster has only visited: they run, are not paused, and let all packets pass. `label` is that
 * of the cluster. They ran when the cluster began to use them.
 */
export async function releaseVisited(docker: Docker, label: string): Promise<void> {
  const visitors = await docker.listContainers({ all: true, filters: { label: [label, visitedLabel] } });
  const running = visitors.filter(({ State }) => State === 'running');
  await Promise.all(running.map(({ Id }) => clearFilter(docker.getContainer(Id))));
  const visited = [...new Set(visitors.map(({ Labels }) => Labels[visitedLabel] ?? ''))];
  await Promise.all(
    visited.map(async (id) => {
      const container = docker.getContainer(id);
      await unlessRefused([...gone, ...alreadyDone], () => container.unpause());
      await unlessRefused([...gone, 304], () => container.start());
    }),
  );
}

/** Removes all rules in the network of a filter agent. The argument of the agent is its variant of iptables. */
export async function clearFilter(agent: Docker.Container): Promise<void> {
  const { Config } = await agent.inspect();
  const command = await agent.exec({
    Cmd: [`iptables-${Config.Cmd[0]}`, '--wait', '--flush'],
    AttachStdout: true,
    AttachStderr: true,
  });
  const output = await command.start({});
  output.resume();
  await new Promise((resolve) => output.on('close', resolve).on('end', resolve));
}
