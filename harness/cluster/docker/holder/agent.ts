/** Runs in a holder container, which owns the network of one node. It reads the requests of the controller from its standard input. */
import { createInterface } from 'node:readline';
import { answerLine } from './answer-line.ts';
import { noteUnanswered, performOnNetwork } from './perform-on-network.ts';
import type { HolderRequest } from './protocol.ts';

const [packetFilter = 'nft'] = process.argv.slice(2);

setInterval(() => void noteUnanswered(), 500).unref();

createInterface({ input: process.stdin }).on('line', (line) => {
  void answerLine(JSON.parse(line) as HolderRequest, (request) => performOnNetwork(request, packetFilter)).then(
    (answer) => process.stdout.write(answer),
  );
});
