/**
 * The engine passes on each name that it does not know, such as that of a killed service. In a closed network nobody would answer, and a
 * correct program would hang for 20 seconds. Some engines would ask the name server of this machine instead.
 * Its container is in each closed network before any service, so it also hears who looks for the gateway.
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

/** Prints the sender and the target of each different packet of ARP. Node has no such sockets, and each Debian image has Perl. */
const arpListener = `$| = 1;
socket(S, 17, 2, unpack("S", pack("n", 0x806))) or die "no socket for ARP: $!";
print "${readyLine}\\n";
while (defined recv(S, $packet, 64, 0)) {
  $line = sprintf("arp %vd %vd\\n", unpack("x14 a4 x6 a4", $packet));
  print $line unless $seen{$line}++;
}`;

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
}).bind(53, () => require('child_process').spawn('perl', ['-e', process.argv[1]], { stdio: 'inherit' }).on('exit', () => process.exit(1)))`;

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
    Entrypoint: [installedInImage.node, '-e', program, arpListener],
    Cmd: [],
    HostConfig: {
      NetworkMode: first.network,
      CapDrop: ['ALL'],
      CapAdd: ['NET_BIND_SERVICE', 'NET_RAW'],
      LogConfig: { Type: 'json-file', Config: {} },
    },
    NetworkingConfig: { EndpointsConfig: { [first.network]: at(first.address) } },
  });
  for (const { network, address } of others)
    await docker.getNetwork(network).connect({ Container: container.id, EndpointConfig: at(address) });
  await startHelper(container, signal);
}

/** `sender`: an address. `asked`: names, each with its first time. `sought`: the neighbours for which a packet has waited. */
export type Heard = Readonly<{
  asked: readonly Readonly<{ sender: string; name: string; unixMs: number }>[];
  sought: readonly Readonly<{ sender: string; address: string }>[];
}>;

/** What the name server of the cluster `name` has heard. */
export async function heardInNetworks(docker: Docker, name: string): Promise<Heard> {
  const output = await containerOutput(docker.getContainer(`${name}-names`), {});
  return {
    asked: Array.from(output.matchAll(/^(\S+) (\S+) (\d+)$/gm), ([, sender = '', asked = '', time]) => ({
      sender,
      name: asked,
      unixMs: Number(time),
    })),
    sought: Array.from(output.matchAll(/^arp (\S+) (\S+)$/gm), ([, sender = '', address = '']) => ({
      sender,
      address,
    })),
  };
}
