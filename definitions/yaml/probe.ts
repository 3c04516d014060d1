import { suggestion } from '#foundation';
import { connectionFailureIn, crashLineOf, sureCrashLineOf } from '#harness/judge';
import type { YamlValue } from '#harness/plan';
import { exitText } from '#harness/stored';
import type { ClusterNode } from '#interfaces';
import { errorKindOf } from '../clients/error-kind.ts';
import { runScript } from '../commands/run-script.ts';
import type { Settings } from '../definition.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { excerpt, secretsAmong } from '../nodes/secrets.ts';
import type { YamlProbe } from '../schema/key-types.ts';
import type { HttpAnswer } from './answer-part.ts';
import { answeredInTime, answersInTime } from './answers-in-time.ts';
import { askProgram } from './ask-program.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { clientCommand } from './client-command.ts';
import { followerAnswer, isOfFollower } from './follower-answer.ts';
import { type HttpClient, onlyRequest } from './http-client.ts';
import { namesIn, type YamlSource } from './node-fields.ts';
import { patientAtFirst } from './patient-at-first.ts';
import type { ProgramOpener } from './program-client.ts';
import { isRequestLine, parseRequestLine, type RequestLine } from './request-line.ts';

/** The ways to reach the nodes. `program` null: the definition has none. */
export type Clients = Readonly<{ http: HttpClient; program: ProgramOpener | null }>;

export type ProbeName = 'ready' | 'leader' | 'term' | 'digest' | 'localRead';

/** A question to one node. The output of a command and the value of a client program are the body of its answer. */
export type Probe = Pick<RequestLine, 'part' | 'expected'> &
  Readonly<{
    kind: (typeof kinds)[number];
    /** `verdict`: what the status alone says to `ready` or `leader`; absent: the body decides. Rejects if there is no answer. */
    ask: (at: ClusterNode, s: Settings, key?: string) => Promise<HttpAnswer & Readonly<{ verdict?: boolean }>>;
  }>;

type Given = Exclude<YamlProbe, string>;
type Context = Clients & Readonly<{ name: ProbeName; place: YamlValue; source: YamlSource }>;

const kinds = ['request', 'command', 'ask'] as const;
const statusKeys = ['status', 'statusBelow'] as const;
const serverError = 500;

/** Reads the value of the key `name`. @throws UsageError */
export function probeOf(name: ProbeName, written: YamlProbe, source: YamlSource, clients: Clients): Probe {
  const place = source.file.at(name);
  if (typeof written === 'string' && !isRequestLine(written))
    throw place.error(
      `"${written}" has to begin with a method and a path, such as "GET /status". Otherwise write { command: COMMAND }, or { ask: ${name} } for the client program.`,
    );
  const given: Given = typeof written === 'string' ? { request: written } : written;
  const [kind, ...more] = kinds.filter((one) => given[one] !== undefined);
  if (kind === undefined || more.length > 0)
    throw place.error(`"${name}" needs exactly one of "request", "command" and "ask".`);
  const stray = (['headers', 'port', ...statusKeys] as const).find((key) => given[key] !== undefined);
  if (kind !== 'request' && stray !== undefined)
    throw place.at(stray).error(`"${stray}" has no effect without "request"; remove it.`);
  const context = { ...clients, name, place, source };
  const probe =
    kind === 'request'
      ? requestProbe(given, context)
      : { ...partOf(given, context), ask: (kind === 'command' ? commandAsker : programAsker)(given, context) };
  const yes = probe.expected === null ? statusKeys.find((key) => given[key] !== undefined) : '==';
  if (!isYesOrNo(name) && yes !== undefined) throw place.error(`"${yes}" has no effect here; remove it.`);
  return { kind, ...probe };
}

function requestProbe(given: Given, { name, place, source: { keys }, http }: Context): Omit<Probe, 'kind'> {
  const { request = '', headers = {}, port, statusBelow } = given;
  const status =
    statusBelow === undefined
      ? given.status
      : [...Array.from({ length: statusBelow }, (_, code) => code), ...(given.status ?? [])];
  if (given.part !== undefined) throw place.at('part').error('a request names its part after "->"; move it there.');
  const ports = Object.keys(keys.ports ?? {});
  if (port !== undefined && !ports.includes(port)) {
    const advice = ports.length > 0 ? suggestion(port, ports) : 'name it there, as in "ports: { admin: 8008 }".';
    throw place.at('port').error(`"ports" has no port "${port}"; ${advice}`);
  }
  const line = http.parse({ request, headers }, place, name === 'localRead' ? ['key'] : []);
  const open = http.opener(onlyRequest(line));
  const saysNo = (answer: HttpAnswer): boolean =>
    status === undefined
      ? name === 'leader' &&
        (isOfFollower(answer, followerAnswer(keys)) || (answer.status >= 300 && answer.status < 400))
      : !status.includes(answer.status) && answer.status !== serverError;
  const isAnswer = (answer: HttpAnswer): boolean => saysNo(answer) || status?.includes(answer.status) === true;
  // An application may do its set-up in the first request. A server that is still starting may never answer that one, so it is asked again.
  const isPatient = name === 'ready' && (keys.look === true || keys.marks !== undefined);
  const patient = patientAtFirst<Awaited<ReturnType<Probe['ask']>>>();
  const inTime: typeof patient = isPatient ? patient : (_at, session, ask) => answersInTime(session(), ask);
  return {
    part: line.part,
    expected: line.expected,
    ask: (at, s, key) =>
      inTime(
        at,
        () => open(port === undefined ? at : { ...at, port: at.namedPorts?.[port] ?? 0 }, s),
        async (session) => {
          // A node is also ready if it passes the request on, as it would that of a client.
          if (name === 'ready' && (port ?? status) === undefined)
            return session.ready().then(() => ({ ...answerWith(''), verdict: true }));
          const answer = await session.askOwn(line, { key, isAnswer });
          if (saysNo(answer)) return { ...answer, body: `status ${answer.status}`, verdict: false };
          return status !== undefined && line.part === null ? { ...answer, verdict: true } : answer;
        },
      ),
  };
}

function commandAsker({ command = '' }: Given, { name, place, source }: Context): Probe['ask'] {
  const commandOf = clientCommand(source, place.at('command'), command, name === 'localRead' ? 'key' : undefined);
  const secretsOf = secretsAmong(source.keys.secrets ?? []);
  return async (at, s, key) => {
    const over = new AbortController();
    const signal = AbortSignal.any([over.signal, at.removed ?? over.signal]);
    const script = commandOf(at, s, key);
    at.onRequest?.({ template: command, parts: () => [`\`${script}\``] });
    const running = runScript(inFolder(source.folder, script), secretsOf(s), signal);
    const end = await answeredInTime(running).finally(() => over.abort());
    const code = 'code' in end.exit ? end.exit.code : null;
    // A pipeline whose first command fails prints nothing and has status 0, which would mean "yes" or null.
    const isBroken = end.stdout.trim() === '' && (sureCrashLineOf(end) ?? connectionFailureIn(end.stderr)) !== null;
    if (code === 0 && !isBroken) return answerWith(end.stdout);
    const crash = crashLineOf(end);
    if (code === 1 && name === 'leader' && crash === null) return { ...answerWith(''), verdict: false };
    const said = excerpt(crash ?? `${end.stdout}\n${end.stderr}`.trim().split('\n').at(-1) ?? '', secretsOf(s));
    throw new Error(`the command ${exitText(end.exit)}${said === '' ? '' : `: ${said}`}`);
  };
}

function programAsker({ ask: f = '' }: Given, { name, place, program }: Context): Probe['ask'] {
  if (program === null)
    throw place.at('ask').error('"ask" goes to the client program; add "client", or write a request or a command.');
  if (!/^\S+$/.test(f))
    throw place.at('ask').error('"ask" takes the name of an operation; name a part of its response in "part".');
  const open = program();
  return async (at, s, key) => {
    try {
      return answerWith(JSON.stringify(await askProgram(at, () => open(at, s), f, key)));
    } catch (error) {
      if (name === 'leader' && errorKindOf(error) === 'not-leader') return { ...answerWith(''), verdict: false };
      throw error;
    }
  };
}

/** The key `part` has the same form as the end of a request. */
function partOf({ part }: Given, { place, source }: Context): Pick<Probe, 'part' | 'expected'> {
  if (part === undefined) return { part: null, expected: null };
  checkPlaceholders(place.at('part'), part, ['node', 'index', 'number', ...namesIn(source.keys)]);
  const line = parseRequestLine(`GET / -> ${part}`);
  if (typeof line === 'string' || line.part === null || 'header' in line.part)
    throw place.at('part').error(`"${part}" is not a part of the response; write for example "state.role == primary".`);
  return { part: line.part, expected: line.expected };
}

function isYesOrNo(name: ProbeName): boolean {
  return name === 'ready' || name === 'leader';
}

function answerWith(body: string): HttpAnswer {
  return { status: 200, headers: {}, body };
}
