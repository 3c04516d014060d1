import { shellQuoted } from '#foundation';
import { ProcessEnvironment } from './process/process-environment.ts';
import { contractServer, nodeContract } from './testing/node-contract.ts';

const program = `exec ${shellQuoted(process.execPath)} ${shellQuoted(contractServer)}`;

nodeContract('processes', new ProcessEnvironment(), async () => ({
  yaml: { nodes: 2, process: `${program} {port} {data}/starts` },
  module: `nodes: 2, process: ({ port, data }) => ${JSON.stringify(program)} + \` \${port} '\${data}/starts'\``,
}));
