// Asks the advertised address of every peer for its name, and tells clients how often each has answered.
// node gossip-server.mjs NODE PORT PEER_PORT PEERS
import { createServer, get } from 'node:http';
import { text } from 'node:stream/consumers';

const [, , node, port, peerPort, peers] = process.argv;
const heard = {};
createServer((_, response) => response.end(node)).listen(Number(peerPort), '127.0.0.1');
createServer((_, response) => response.end(JSON.stringify(heard))).listen(Number(port), '127.0.0.1');

function note(name) {
  heard[name] = (heard[name] ?? 0) + 1;
}

// One request for each peer at a time: on a busy machine, a fixed rate would open connections faster than the controller passes them on.
function ask(peer) {
  get(`http://${peer}`, { signal: AbortSignal.timeout(3000) }, (answer) => void text(answer).then(note, () => {}))
    .on('error', () => {})
    .on('close', () => setTimeout(ask, 100, peer));
}

for (const peer of peers.split(',')) ask(peer);
