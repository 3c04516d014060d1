import { counted, failedStage, UsageError } from '#foundation';
import type { FailedStart, GivenPort, NodeLaunch, Unreadiness } from '#interfaces';

/** `unready`: why the node did not count as ready when it was last asked; null: it was never asked. */
export type FailedDefinedStart = FailedStart & NodeLaunch & Readonly<{ system: string; unready: Unreadiness | null }>;

const tailLengthMax = 600;

/** The error for a node that does not start as its definition describes. It names the stage, and shows what was seen there. */
export function failedStart(failure: FailedDefinedStart): UsageError {
  const { system, node, driver, exit, readyTimeoutMs, unready, command, ports, log, restarts = 0 } = failure;
  const stage = stageOf(failure);
  const lines = log.tail.split('\n').map((line) => line.trim());
  const tail = lines.filter((line) => line !== '').join(' / ');
  const sentences = [
    `${system}: ${node} ${exit === null ? `was not ready within ${readyTimeoutMs / 1000} s ("startSeconds")` : `${exit} before it was ready`}.`,
    failedStage(stage),
    exit === null ? portsSentence(failure) : backgroundSentence(failure),
    exit === null && unready !== null && `The last try: ${unready.evidence.replace(/\.$/, '')}.`,
    restarts > 0 && `It was restarted ${counted(restarts, 'time')}.`,
    command !== null && `Its command: \`${command}\`.`,
    driver === 'external' && (ports ?? []).length === 0 && 'If it is not a node, list the nodes in "services".',
    `${tail === '' ? 'Its log is empty' : `Its log ends with: ${tail.slice(-tailLengthMax)}`} (${log.path})`,
  ];
  return Object.assign(new UsageError(sentences.filter(Boolean).join(' ')), { stage });
}

/** A node may leave one of its ports unused. So a closed one counts only if all those for clients are, or if a connection has failed. */
function stageOf({ exit, ports, givenPorts, unready }: FailedDefinedStart): 'process' | Unreadiness['stage'] {
  if (exit !== null) return 'process';
  const asked = unready?.stage ?? 'readiness';
  if (ports === null || givenPorts.length === 0) return asked;
  const open = givenPorts.filter(({ port }) => ports.includes(port));
  if (!open.some(({ isForClients }) => isForClients)) return 'port';
  return open.length === givenPorts.length ? 'readiness' : asked;
}

function portsSentence({ driver, ports, givenPorts }: FailedDefinedStart): string {
  if (ports === null) return '';
  const closed = givenPorts.filter(({ port }) => !ports.includes(port));
  const at = driver === 'program' ? ' of 127.0.0.1' : '';
  if (ports.length > 0)
    return `It listens on ${portList(ports)}${closed.length > 0 ? `, but not on ${givenList(closed, ' or ')}${at}` : ''}.`;
  const outside = driver === 'program' ? at : ' outside of 127.0.0.1';
  return `It listens on no port${outside}${closed.length > 0 ? `, and was given ${givenList(closed, ' and ')}` : ''}.`;
}

/** In a container nobody can tell, because its end also ends all that it has started. */
function backgroundSentence({ exit, hasSurvivors }: FailedStart): string {
  if (exit !== 'exited with status 0' || hasSurvivors === false) return '';
  return hasSurvivors === true
    ? 'Its command has left a process in the background, but has to run the node in the foreground.'
    : 'A node ends with its command, even if that has started a server in the background.';
}

/** The numbers of a process change at each start, so only the names tell the ports apart. */
function givenList(ports: readonly GivenPort[], word: string): string {
  const names = new Map(ports.map(({ port, name }) => [port, name === '' ? '' : ` ({port:${name}})`]));
  return [...names].map(([port, name]) => `port ${port}${name}`).join(word);
}

function portList(ports: readonly number[]): string {
  const sorted = [...new Set(ports)].toSorted((one, other) => one - other);
  return `${sorted.length === 1 ? 'port' : 'the ports'} ${sorted.join(', ')}`;
}
