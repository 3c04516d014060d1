import { encodeFrame } from '#cluster-node';
import type { SteeringSupport } from '#interfaces';
import { NodeSteering } from './node-steering.ts';
import { PeerStream } from './peer-stream.ts';

/** Lets a schedule decide which messages between nodes pass, and when rounds begin. */
export const paxosSteering: SteeringSupport = {
  newStream: () => new PeerStream(),
  encode: (message) => encodeFrame([message]),
  steer: (nodes, gate, adminPort) => new NodeSteering({ nodes, gate, adminPort }),
};
