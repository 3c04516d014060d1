import type Docker from 'dockerode';
import { unlessRefused } from './engine.ts';

/** Labels a container that joins the network of a pre-existing container. The value is that container's id. */
export const attachedLabel = 'ballotproof.visits';

const gone = [404];
/** The container is already running, or already unpaused. */
const alreadyDone = [304, 409, 500];

/**
 * Ends all faults in the pre-existing containers that a cluster used, so that they are running, unpaused and unfiltered.
 * `label` is the cluster's label. The containers were running when the cluster began to use them.
 */
export async function releaseAttached(docker: Docker, label: string): Promise<void> {
  const helpers = await docker.listContainers({ all: true, filters: { label: [label, attachedLabel] } });
  const running = helpers.filter(({ State }) => State === 'running');
  await Promise.all(running.map(({ Id }) => clearFilter(docker.getContainer(Id))));
  const attached = [...new Set(helpers.map(({ Labels }) => Labels[attachedLabel] ?? ''))];
  await Promise.all(
    attached.map(async (id) => {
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
