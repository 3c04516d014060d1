import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { type VerdictKind } from '#checker';
import { commandWords, packageRoot, strongestOutcome } from '#foundation';
import {
  type CommandEvidence,
  commandsTogether,
  type Finding,
  fingerprintOfSentence,
  systemOfPlan,
} from '#harness/judge';
import {
  type CommandMessage,
  type CommandResult,
  endingMarks,
  memoryVariable,
  sendsResultsVariable,
  verdictOfResult,
} from '#harness/run';
import { askOwner, findingOf, otherBugsVariable, type QuestionMessage } from '#harness/search';
import type { KnownBug, SystemVersion } from '#interfaces';
import { knownVariable } from './known-today.ts';
import { type JournalPlace, journalVariable } from './record-findings.ts';
import { tether } from './tether.ts';

export type CommandRequest = Readonly<{
  /** Without `ballotproof`, for example `run register --environment sim`. */
  command: string;
  /** Default: random. */
  seed?: number;
  /** Default: `store` in the working directory. */
  store?: string;
  /** The folder with the memory that a hunt begins with (default: none). */
  memory?: string | undefined;
  /** The fingerprints that a suite lists. Absent: the command is no test of a night. */
  known?: readonly string[] | undefined;
  /** The fingerprints of the other open bugs, whose triggers a search avoids (default: none). */
  others?: readonly string[];
  /** The command is interrupted after this time, and ends a little later. */
  timeLimitMs: number;
  /** Ends the command within two seconds. */
  signal: AbortSignal;
  /** Where the command stores its findings before it announces them (default: nowhere). */
  journal?: JournalPlace;
  /** Gets all findings so far, while the command runs. `isStored`: the journal has them. */
  onFindings?: (findings: readonly Finding[], isStored: boolean) => void;
  /** Gets what the command is doing, at most once a second. */
  onProgress?: (parts: readonly string[]) => void;
}>;

/** How a command ended. It has the fields of its first finding, or else those of its result. `directory` is relative to the store. */
export type CommandOutcome = Omit<Finding, 'fingerprint'> &
  Readonly<{
    /** `failed`: an error in Ballotproof itself. */
    verdict: VerdictKind | 'failed';
    /** Why it is `unknown` or `failed`, if `sentence` is that of a finding. */
    doubt?: string;
    /** Null: it has no finding. */
    fingerprint: string | null;
    /** The directories of its other runs that have passed, as with `--test-count`; absent: none. */
    morePassed?: readonly string[];
    /** The versions that it tested; none for the built-in node. Absent: it was cut off before it told them. */
    systems?: readonly SystemVersion[];
    /** The entries of `known` in its definition (default: none). */
    listed?: readonly KnownBug[];
    /** The page of a hunt, relative to the store; absent: there is none. */
    page?: string;
    /** Its other findings, with directories as above; absent: none. */
    moreFindings?: readonly Finding[];
    /** What it had to show, and what it has shown. Absent: only its verdict is known, as when it was killed. */
    shown?: CommandEvidence;
    /** Whether it did not reach its end. Then only its findings count (default: false). */
    isCutOff?: boolean;
    /** The signal with which something else has ended it, such as the kernel when memory ran out (default: none). */
    lostTo?: string;
    /** For each of its runs that the runner has spoiled, what was wrong there, as a part of a sentence (default: none). */
    spoiledBy?: readonly string[];
    /** Whether it found its store full. It removes the run that did not fit, so the disk may have room again (default: false). */
    hasMetFullStore?: boolean;
    tookMs: number;
  }>;

const program = fileURLToPath(new URL('bin/ballotproof.mjs', packageRoot));
/** After an interrupt, a run needs up to half a minute to heal and judge. */
const graceMs = 60_000;

/** Runs one command in a separate process, so that its failure cannot end this one. */
export async function runCommand({ command, seed, store, ...request }: CommandRequest): Promise<CommandOutcome> {
  const args = [
    ...commandWords(command),
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
    ...(store === undefined ? [] : ['--store', store]),
  ];
  const result = await resultOfCommand(args, request);
  const reproduce = `npx ballotproof ${command}${seed === undefined ? '' : ` --seed ${seed}`}`;
  const [main, ...more] = result.findings.length > 0 ? result.findings : unsortedFindings(result);
  const { directory, ...details } = { fingerprint: null, directory: null, reproduce, ...(main ?? detailsOf(result)) };
  const inStore = (path: string | null): string | null =>
    path === null || store === undefined ? path : relative(store, path);
  const { verdict, sentence } = verdictOfResult(result);
  const morePassed = result.passed.filter((path) => path !== directory).flatMap((path) => inStore(path) ?? []);
  return {
    verdict,
    sentence,
    ...details,
    ...(['unknown', 'failed'].includes(verdict) && main !== undefined && { doubt: sentence }),
    ...(result.lostTo !== undefined && { lostTo: result.lostTo }),
    ...(result.spoiledBy.length > 0 && { spoiledBy: result.spoiledBy }),
    ...(result.hasMetFullStore && { hasMetFullStore: true }),
    systems: result.systems,
    ...(result.listed.length > 0 && { listed: result.listed }),
    ...(result.shown !== null && { shown: result.shown }),
    ...(result.page !== undefined && { page: store === undefined ? result.page : relative(store, result.page) }),
    directory: inStore(directory),
    ...(morePassed.length > 0 && { morePassed }),
    ...(more.length > 0 && { moreFindings: more.map((one) => ({ ...one, directory: inStore(one.directory) })) }),
    tookMs: result.tookMs,
  };
}

/** Runs a command in a separate process and returns the result that it sent; of several runs, the one that sets the exit status. */
export async function resultOfCommand(
  args: readonly string[],
  {
    memory,
    known,
    others,
    timeLimitMs,
    signal,
    journal,
    onFindings,
    onProgress,
  }: Omit<CommandRequest, 'command' | 'seed' | 'store'>,
): Promise<
  CommandResult &
    Readonly<{
      systems: readonly SystemVersion[];
      findings: readonly Finding[];
      shown: CommandEvidence | null;
      /** The directories of the runs that have passed. */
      passed: readonly string[];
      page?: string;
      lostTo?: string;
      listed: readonly KnownBug[];
      spoiledBy: readonly string[];
      hasMetFullStore: boolean;
      tookMs: number;
    }>
> {
  const child = execa(process.execPath, [program, ...args], {
    env: {
      [sendsResultsVariable]: '1',
      [memoryVariable]: memory,
      [knownVariable]: known?.join(),
      [otherBugsVariable]: others?.join(),
      [journalVariable]: journal && JSON.stringify(journal),
    },
    stdio: ['ignore', 'ignore', 'pipe'],
    ipc: true,
    serialization: 'json',
    detached: true, // in its own session, so that Ctrl-C in the terminal reaches it only once
    timeout: Math.max(1, timeLimitMs),
    killSignal: 'SIGINT',
    forceKillAfterDelay: graceMs,
    reject: false,
    stripFinalNewline: false,
  });
  const storeAt = args.lastIndexOf('--store');
  const clean = [process.execPath, program, 'clean', ...(storeAt < 0 ? [] : args.slice(storeAt, storeAt + 2))];
  await using _ = tether(child, { signal, clean });
  const messages: CommandMessage[] = [];
  child.on('message', (received) => {
    const message = received as CommandMessage | QuestionMessage;
    if (message.kind === 'question')
      void askOwner(message.question).then((answer) => child.sendMessage({ id: message.id, answer }).catch(() => null));
    else if (message.kind === 'found') onFindings?.(message.findings, message.isStored);
    else if (message.kind === 'progress') onProgress?.(message.parts);
    else messages.push(message);
  });
  const ended = await child;
  const got = ended.signal ?? messages.flatMap((message) => (message.kind === 'signal' ? message.signal : []))[0];
  // A command that hangs kills itself.
  const isOverdue = ended.timedOut || ended.stderr.includes(endingMarks.hang);
  const lostTo = signal.aborted || isOverdue ? undefined : got;
  const results = messages
    .filter((one) => one.kind === 'run' || one.kind === 'hunt' || one.kind === 'empty-hunt' || one.kind === 'error')
    .filter((one) => lostTo === undefined || verdictOfResult(one).verdict === 'invalid');
  const page = messages.find((message) => message.kind === 'page')?.page;
  const findings = messages.flatMap((message) => (message.kind === 'findings' ? message.findings : []));
  const sent = messages.filter((message) => message.kind === 'system');
  const systems = [...new Map(sent.map(({ system }) => [JSON.stringify(system), system])).values()];
  const strongest = strongestOutcome(results.map((result) => verdictOfResult(result).verdict));
  const result = results.findLast((one) => verdictOfResult(one).verdict === strongest);
  // A process that crashed has sent nothing.
  const lastLine = ended.stderr.replaceAll(endingMarks.fullStore, '').trim().split('\n').at(-1);
  const sentence =
    lostTo === undefined
      ? lastLine || `it ended with status ${ended.exitCode ?? ended.signal}`
      : `the command was killed by ${lostTo}`;
  const evidence = messages.filter((message) => message.kind === 'evidence');
  const shown = evidence.length === 0 ? null : commandsTogether(evidence);
  return {
    ...(result ?? { kind: 'error', sentence }),
    tookMs: Math.round(ended.durationMs),
    systems,
    findings,
    shown,
    listed: messages.flatMap((one) => (one.kind === 'listed' ? one.entries : [])),
    spoiledBy: messages.flatMap((one) => (one.kind === 'spoiled' ? one.by : [])),
    hasMetFullStore: ended.stderr.includes(endingMarks.fullStore),
    passed: messages.flatMap((one) =>
      one.kind === 'run' && one.results.verdict === 'valid' ? one.results.directory : [],
    ),
    ...(lostTo !== undefined && { lostTo }),
    ...(page !== undefined && { page }),
  };
}

/** The violations of a run that has made no experiments about them. */
function unsortedFindings(result: CommandResult): readonly Finding[] {
  if (result.kind !== 'run') return [];
  const { symptoms = [], directory, reproduce, plan } = result.results;
  return symptoms.map((one) => findingOf(one, { system: systemOfPlan(plan), directory, reproduce }));
}

function detailsOf(result: CommandResult): Partial<Pick<CommandOutcome, 'fingerprint' | 'directory' | 'reproduce'>> {
  if (result.kind === 'run') return { directory: result.results.directory, reproduce: result.results.reproduce };
  const failure = result.kind === 'hunt' ? result.report.failures[0] : undefined;
  if (failure === undefined) return {};
  const { fingerprint, directory, command } = failure;
  return { fingerprint: fingerprintOfSentence(fingerprint), directory, reproduce: command };
}
