/**
 * The engine passes on each name that it does not know, such as that of a killed service. In a closed network nobody would answer, and a
 * correct program would hang for 20 seconds. Some engines would ask the name server of this machine instead.
 */
import type Docker from 'dockerode';
import { containerOutput } from './container-output.ts';
import { installedInImage } from './node-image.ts';
import { readyLine, startHelper } from './start-helper.ts';

export type NameServerStart = Readonly<{
  docker: Docker;
  name: string;
  labels: Readonly<Record<string, string>>;
  toolImage: string;
  signal: AbortSignal;
}>;

/** Sends each question back with the flags for "no such name". It prints the sender, the name and the time of the first thousand different ones. */
const program = `const socket = require('dgram').createSocket('udp4');
const seen = new Set();
socket.on('message', (question, { port, address }) => {
  if (question.length < 12) return;
  const labels = [];
  for (let at = 12; question[at] > 0; at += question[at] + 1) labels.push(question.toString('latin1', at + 1, at + 1 + question[at]));
  const line = address + ' ' + labels.join('.').replace(/[^\\w.-]/g, '?');
  if (seen.size < 1000 && seen.size < seen.add(line).size) console.log(line, Date.now());
  question.writeUInt16BE(0x8583, 2);
  socket.send(question, port, address, () => {});
}).bind(53, () => console.log('${readyLine}'))`;

/** Starts a name server that knows no name, at an address in each network. It is removed by its labels. @throws OperatingError */
export async function startNameServer(
  places: readonly Readonly<{ network: string; address: string }>[],
  { docker, name, labels, toolImage, signal }: NameServerStart,
): Promise<void> {
  const [first, ...others] = places;
  if (first === undefined) return;
  const at = (address: string): Docker.EndpointSettings => ({ IPAMConfig: { IPv4Address: address } });
  const container = await docker.createContainer({
    name: `${name}-names`,
    Image: toolImage,
    Labels: { ...labels },
    User: '0:0',
    Entrypoint: [installedInImage.node, '-e', program],
    Cmd: [],
    HostConfig: {
      NetworkMode: first.network,
      CapDrop: ['ALL'],
      CapAdd: ['NET_BIND_SERVICE'],
      LogConfig: { Type: 'json-file', Config: {} },
    },
    NetworkingConfig: { EndpointsConfig: { [first.network]: at(first.address) } },
  });
  for (const { network, address } of others)
    await docker.getNetwork(network).connect({ Container: container.id, EndpointConfig: at(address) });
  await startHelper(container, signal);
}

/** The names that the name server of the cluster `name` was asked for, each with the address of its sender and its first time. */
export async function askedNames(
  docker: Docker,
  name: string,
): Promise<readonly Readonly<{ sender: string; name: string; unixMs: number }>[]> {
  const output = await containerOutput(docker.getContainer(`${name}-names`), {});
  return Array.from(output.matchAll(/^(\S+) (\S+) (\d+)$/gm), ([, sender = '', asked = '', time]) => ({
    sender,
    name: asked,
    unixMs: Number(time),
  }));
}
