import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { type DialOutcome, type HolderRequest } from './protocol.ts';

/** Replaces the rules of the packet filter, reads their counters, or opens a connection like the node. */
export async function performOnNetwork(request: HolderRequest, packetFilter: string): Promise<string> {
  switch (request.kind) {
    case 'rules':
      return inOrder(() => run(`iptables-${packetFilter}-restore`, ['--wait'], request.ruleSet));
    case 'counters':
      return run(`iptables-${packetFilter}-save`, ['--counters', '--table', 'filter'], '');
    case 'dial':
      return dial(request);
    case 'ports':
      return listeningPorts();
    case 'peers':
      return connectedPeers();
    case 'contacts':
      return contacts();
    case 'sockets':
      return tcpTables();
    case 'unanswered':
      await noteUnanswered();
      return JSON.stringify([...unanswered]);
  }
}

let lastRules: Promise<unknown> = Promise.resolve();

/** Runs tasks sequentially, so that an old rule set never replaces a newer one. */
function inOrder<T>(task: () => Promise<T>): Promise<T> {
  const result = lastRules.then(task);
  lastRules = result.catch(() => null);
  return result;
}

function run(file: string, args: readonly string[], input: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(file, args);
    const output: Buffer[] = [];
    const complaints: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => output.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => complaints.push(chunk));
    child.stdin.on('error', () => {}); // it exited before reading all input; its exit status shows why
    child.on('error', reject);
    child.on('close', (status) => {
      if (status === 0) resolve(Buffer.concat(output).toString());
      else reject(new Error(`${file} exited with status ${status}: ${Buffer.concat(complaints).toString().trim()}`));
    });
    child.stdin.end(input);
  });
}

/** The TCP ports on which the node listens for other hosts, from the kernel's tables. */
async function listeningPorts(): Promise<string> {
  const listening = (await tcpTables()).matchAll(/^\s*\d+: (?<address>[0-9A-F]+):(?<port>[0-9A-F]{4}) \S+ 0A /gm);
  const ports = Array.from(listening, ({ groups }) =>
    groups?.['address']?.endsWith('7F') === true ? 0 : Number.parseInt(groups?.['port'] ?? '0', 16),
  );
  return JSON.stringify([...new Set(ports)].filter((port) => port > 0));
}

/** The IPv4 address at the other end of each TCP connection that has not ended, or whose FIN is not acknowledged. */
async function connectedPeers(): Promise<string> {
  const open = (await tcpTables()).matchAll(/^\s*\d+: \S+ [0-9A-F]*([0-9A-F]{8}):\w{4} 0[1489B] /gm);
  return JSON.stringify(Array.from(open, ([, hex = '']) => addressIn(hex)));
}

/** As `Contacts`, with addresses. The kernel keeps a closed connection for a minute, at the end that has closed it first. */
async function contacts(): Promise<string> {
  const sockets = [...(await tcpTables()).matchAll(/^\s*\d+: \w+:(\w{4}) \w*(\w{8}):\w{4} (\w\w) /gm)];
  const listening = sockets.filter(([, , , state]) => state === '0A').map(([, port]) => port);
  const others = (isCaller: boolean): readonly string[] =>
    sockets.flatMap(([, port, hex = '']) => (listening.includes(port) === isCaller ? addressIn(hex) : []));
  return JSON.stringify({ callers: others(true), callees: others(false) });
}

const unanswered = new Set<string>();
let openedCount = '';

/**
 * Notes the address and port of each connection that waits for its first answer. A connection to the gateway of a closed network waits for 3 s.
 * The table of sockets is slow to read, so that happens only if the node has opened a connection since the last time.
 */
export async function noteUnanswered(): Promise<void> {
  // ActiveOpens is the fifth counter of TCP.
  const [, count = ''] =
    /^Tcp:(?: -?\d+){4} (\d+)/m.exec(await readFile('/proc/net/snmp', 'utf8').catch(() => '')) ?? [];
  if (unanswered.size >= 1000 || count === openedCount) return;
  openedCount = count;
  for (const [, hex = '', port = ''] of (await tcpTables()).matchAll(/^\s*\d+: \S+ \w*(\w{8}):(\w{4}) 02 /gm))
    unanswered.add(`${addressIn(hex)}:${Number.parseInt(port, 16)}`);
}

function addressIn(hex: string): string {
  return Buffer.from(hex, 'hex').toReversed().join('.');
}

async function tcpTables(): Promise<string> {
  const tables = ['tcp', 'tcp6'].map((name) => readFile(`/proc/net/${name}`, 'utf8').catch(() => ''));
  return (await Promise.all(tables)).join('\n');
}

function dial({ host, port, timeoutMs, localPort }: Extract<HolderRequest, { kind: 'dial' }>): Promise<DialOutcome> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, ...(localPort !== undefined && { localPort }) });
    const end = (outcome: DialOutcome): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(outcome);
    };
    const timer = setTimeout(() => end('silent'), timeoutMs);
    socket.on('connect', () => end('connected'));
    socket.on('error', (error: NodeJS.ErrnoException) => end(error.code === 'ECONNREFUSED' ? 'refused' : 'silent'));
  });
}
