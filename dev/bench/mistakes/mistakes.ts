import type { StartStage } from '#foundation';

/** The keys of a definition in YAML. */
export type Keys = Readonly<Record<string, unknown>>;

/** A working definition. `write`: the path of keys to a request that changes something. `port`: one that nothing else uses. */
export type Original = Readonly<{
  keys: Keys;
  isContainer: boolean;
  write: readonly [string, string] | null;
  port: number;
}>;

/** A mistake that people make. `evidence`: all that its screen has to show. `advice`: the advice that is right for it. */
export type Mistake = Readonly<{
  name: string;
  stages: readonly StartStage[];
  /** Null: it cannot be made in this definition. */
  make: (original: Original) => Keys | null;
  evidence: (original: Original) => readonly RegExp[];
  advice?: RegExp;
}>;

/** Each of these sends the reader to one cause. */
const advices = [
  /in the foreground/,
  /The simulator may be the cause/,
  /raise "startSeconds"/,
  /Check "port"/,
  /Check "command"/,
  /must listen on 0\.0\.0\.0/,
  /[Cc]orrect the (client|request)/,
  /"missing: STATUS"/,
  /add "prepare"/,
];

export const mistakes: readonly Mistake[] = [
  {
    name: 'a wrong port',
    stages: ['port'],
    make: (original) => inCommand(original, '{port}', `$((${original.port} + {index} + 0 * {port}))`),
    evidence: ({ port }) => [new RegExp(`listens on port ${String(port).slice(0, -1)}\\d`)],
    advice: /Check "port"/,
  },
  {
    name: 'a server that never listens',
    stages: ['port'],
    make: (original) => inCommand(original, 'exec ', 'sleep 600; exec '),
    evidence: () => [/sleep 600; exec python3 [^{]*server\.py/, /no port|not listen/],
    advice: /raise "startSeconds"/,
  },
  {
    name: 'a wrong path of the program',
    stages: ['process'],
    make: (original) => inCommand(original, 'server.py', 'sever.py'),
    evidence: () => [/python3 \S*sever\.py [^{]*\d{4}/, /can't open file/],
    advice: /Check "command"/,
  },
  {
    name: 'a wrong placeholder in the command',
    stages: ['process'],
    make: (original) => inCommand(original, '{port}', '{node}:{port}'),
    evidence: () => [/server\.py [^{]*n\d:\d{4}/, /ValueError/],
    advice: /Check "command"/,
  },
  {
    name: 'a missing folder',
    // Some servers open their first file only for a write.
    stages: ['process', 'first operation'],
    make: (original) => inCommand(original, / (\{data\}|\/data)/, ' $1/absent/db'),
    evidence: () => [/No such file or directory: '\S*absent/],
    advice: /Check "command"/,
  },
  {
    name: 'a server in the background',
    stages: ['process'],
    make: (original) => inCommand(original, /exec (.*)/, '$1 &'),
    evidence: () => [/server\.py [^{]* &/, /status 0/, /(fore|back)ground/],
    advice: /in the foreground|Check "command"/,
  },
  {
    name: 'a command that only prints its help',
    stages: ['process'],
    make: (original) => inCommand(original, 'exec python3', 'exec python3 --version'),
    evidence: () => [/python3 --version/, /status 0/, /Python 3/],
    advice: /Check "command"/,
  },
  {
    name: 'a client that hangs',
    stages: ['readiness'],
    make: ({ keys: { register, ...keys } }) =>
      (register ?? keys['client']) === undefined
        ? null
        : { ...keys, client: "python3 -c 'import time; time.sleep(600)' {address} {port}" },
    evidence: () => [/time\.sleep\(600\)' [\d.]+ \d+/, /"f":"read"/, /no answer/],
    advice: /[Cc]orrect the client/,
  },
  {
    name: 'a wrong path of "ready"',
    stages: ['readiness'],
    make: ({ keys }) => ({ ...keys, ready: 'GET /healthy/{node} -> state == up' }),
    evidence: () => [/GET \/healthy\/n\d/, /answered|→/],
  },
  {
    name: 'a wrong method of a write',
    stages: ['first operation'],
    make: (original) => inWrite(original, /^\w+/, 'PATCH'),
    evidence: () => [/PATCH \/[^\s{]+ [^{]*501/],
    advice: /[Cc]orrect the (client|request)/,
  },
  {
    name: 'a wrong path of a write',
    stages: ['first operation'],
    make: (original) => ('register' in original.keys ? inWrite(original, '{key}', 'x{key}') : null),
    evidence: () => [/PUT \/kv\/xtrial-\S+ 1/, /GET \/kv\/trial-\S+ .*404/],
    advice: /[Cc]orrect the request/,
  },
  {
    name: 'a wrong placeholder in a write',
    stages: ['first operation'],
    make: (original) => ('register' in original.keys ? inWrite(original, '{value}', '{node}') : null),
    evidence: () => [/PUT \/kv\/trial-\S+ n1/],
    advice: /[Cc]orrect the request/,
  },
  {
    name: 'a Dockerfile that copies a missing file',
    stages: ['image'],
    make: ({ keys, isContainer }) => (isContainer ? { ...keys, dockerfile: './broken' } : null),
    evidence: () => [/absent\.py/],
  },
];

/** What is wrong with the screen of a mistake; nothing if it is right. */
export function flawsOf(screen: string, mistake: Mistake, original: Original): readonly string[] {
  const stage = stageIn(screen);
  const wrong = advices.flatMap((advice) => advice.exec(screen)?.[0] ?? []);
  return [
    ...(stage !== null && mistake.stages.includes(stage) ? [] : [`stage: ${stage ?? 'none'}`]),
    ...mistake.evidence(original).flatMap((shown) => (shown.test(screen) ? [] : `evidence: no ${shown}`)),
    ...wrong.flatMap((advice) => (mistake.advice?.test(advice) === true ? [] : `advice: ${advice}`)),
  ];
}

function stageIn(screen: string): StartStage | null {
  return (/at the stage "([\w ]+)"/.exec(screen)?.[1] as StartStage | undefined) ?? null;
}

function inCommand({ keys, isContainer }: Original, old: string | RegExp, wrong: string): Keys | null {
  const key = isContainer ? 'command' : 'process';
  const command = String(keys[key]).replace(old, wrong);
  return command === keys[key] ? null : { ...keys, [key]: command };
}

function inWrite({ keys, write }: Original, old: string | RegExp, wrong: string): Keys | null {
  if (write === null) return null;
  const [workload, f] = write;
  const requests = keys[workload] as Keys;
  return { ...keys, [workload]: { ...requests, [f]: String(requests[f]).replace(old, wrong) } };
}
