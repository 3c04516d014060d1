/**
 * Runs in the holder container of a pod. Beside the work of `agent.ts`, it starts and signals the node, and reads its files. It serves the one
 * connection that begins with the token, and ends with it. Arguments: the SHA-256 of the token, the log of the node, and the clock agent.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  constants,
  createReadStream,
  mkdirSync,
  openSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer, Socket } from 'node:net';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { answerLine } from './answer-line.ts';
import { performOnNetwork } from './perform-on-network.ts';
import { PodJobs } from './pod-jobs.ts';
import { controlPort, outputPipe, type PodRequest } from './pod-protocol.ts';
import { poll } from './poll.ts';
import type { HolderRequest } from './protocol.ts';
import { SdkFileFollower } from './sdk-file-follower.ts';

const [tokenHash = '', logPath = '', clockAgent = ''] = process.argv.slice(2);
const tokenTimeoutMs = 10_000;
const tokenBytesMax = 1024;
const readBytesMax = 1 << 20;

const jobs = new PodJobs();
let askClocks: ((line: string) => Promise<string>) | undefined;

write(logPath, '');
const log = openSync(logPath, 'a');
const sdkFiles = new SdkFileFollower(`${dirname(logPath)}/assertions`);
const output = openSync(outputPipe, constants.O_RDWR | constants.O_NONBLOCK);
new Socket({ fd: output, writable: false }).on('data', (chunk: Buffer) => writeFileSync(log, chunk));

const server = createServer({ noDelay: true }, (socket) => {
  const refuse = (): void => void socket.destroy();
  const timer = setTimeout(refuse, tokenTimeoutMs);
  const limit = (): void => void (socket.bytesRead > tokenBytesMax && refuse());
  const lines = createInterface({ input: socket }).on('error', refuse);
  socket.on('error', refuse).on('data', limit);
  lines.once('line', (token) => {
    if (!server.listening || createHash('sha256').update(token).digest('hex') !== tokenHash) return refuse();
    clearTimeout(timer);
    server.close();
    socket.off('data', limit).on('close', () => process.exit());
    lines.on('line', (line) => {
      void answerLine(JSON.parse(line) as PodRequest, perform).then((answer) => socket.write(answer));
    });
    socket.write('\n');
  });
}).listen(controlPort);

// The controller takes the closed connection for the loss of the pod.
setInterval(() => jobs.areLaunchersAlive || process.exit(1), 200);

async function perform(request: PodRequest | HolderRequest): Promise<string> {
  switch (request.kind) {
    case 'write':
      write(request.path, request.text);
      return '';
    case 'remove':
      rmSync(request.path, { force: true });
      return '';
    case 'read':
      return (await read(request)).toString('base64');
    case 'launch':
      await jobs.launch(request);
      return '';
    case 'status': {
      const status = await jobs.status(request.job, request.waitMs);
      if (!jobs.areLaunchersAlive) process.exit(1); // the job has not ended by itself
      drainOutput();
      if (status !== null) sdkFiles.look({ hasEnded: jobs.life() === null });
      return String(status ?? '');
    }
    case 'life':
      return JSON.stringify(jobs.life());
    case 'signal':
      await jobs.signal(request.name);
      return '';
    case 'cgroup':
      return (await jobs.launcher(request.container)).cgroup;
    case 'clock':
      askClocks ??= startClockAgent();
      return askClocks(request.line);
    case 'rules':
    case 'counters':
    case 'dial':
    case 'ports':
    case 'peers':
    case 'contacts':
    case 'sockets':
    case 'unanswered':
      return performOnNetwork(request, 'nft');
  }
}

/** In place, because the file may be mounted. Any user may write to a new file, and an old one keeps its mode. */
function write(path: string, text: string): void {
  const isNew = statSync(path, { throwIfNoEntry: false }) === undefined;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  if (isNew) chmodSync(path, 0o666);
}

async function read({ path, fromBytes, waitMs }: Extract<PodRequest, { kind: 'read' }>): Promise<Buffer> {
  const unreadBytes = (): number => (statSync(path, { throwIfNoEntry: false })?.size ?? 0) - fromBytes;
  if ((await poll(() => unreadBytes() > 0 || null, waitMs)) === null) return Buffer.alloc(0);
  return buffer(createReadStream(path, { start: fromBytes, end: fromBytes + readBytesMax - 1 }));
}

/** So that the log is complete when the controller hears of an exit. One read empties a pipe. */
function drainOutput(): void {
  const chunk = Buffer.allocUnsafe(readBytesMax);
  try {
    writeFileSync(log, chunk.subarray(0, readSync(output, chunk)));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
  }
}

function startClockAgent(): (line: string) => Promise<string> {
  const child = spawn(process.execPath, [clockAgent], { stdio: ['pipe', 'pipe', 'inherit'] });
  child.stdin.on('error', () => {}); // its output ends too
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return async (line) => {
    child.stdin.write(`${line}\n`);
    const answer = await answers.next();
    if (answer.done === true) throw new Error('the agent that changes clocks has exited');
    return answer.value;
  };
}
