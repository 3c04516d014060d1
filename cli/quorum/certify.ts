import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { durationMs, oneOf, shellQuoted, visibleText } from '#foundation';
import { exitStatus } from '#harness/judge';
import { environmentNames } from '#harness/plan';
import { newDirectory, writeJson } from '#harness/run';
import { defaultEnvironment, environmentNamed, timeStamp } from '#harness/runner';
import { examineRounds, type QuorumSystem, systemText } from '#quorums';
import {
  type CheckReport,
  checkReport,
  comparison,
  lostText,
  requirementLines,
  todayOf,
  witnessText,
} from '#quorums/report';
import {
  type Answer,
  answerOf,
  type Certificate,
  certificatePage,
  loadDefinition,
  paxosSimulation,
  performTests,
} from '#systems';
import { Interrupts } from '../interrupts.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { askedSystem } from './asked-system.ts';

/** The options of `quorum certify` as parsed by commander. */
export type CertifyOptions = AskedCircumstances &
  Readonly<{ environment?: string; system?: string; timeLimit: string; store: string; json?: boolean }>;

/**
 * Examines a change of the quorums, and writes a page for the change request. Returns 0 if no problem was found, 1 if one
 * was, and 2 if the evidence is insufficient.
 */
export async function certifyCommand(file: string, options: CertifyOptions): Promise<number> {
  const candidate = askedSystem(file, {});
  const circumstances = askedCircumstances(options, [candidate]);
  const today = todayOf(candidate, circumstances);
  const { system } = options;
  if (system !== undefined) await loadDefinition(system);
  // Finding the default may build an image, and no nodes run with --system.
  const named = options.environment ?? (system === undefined ? (await defaultEnvironment()).name : null);
  const environment = named === null ? null : oneOf('--environment', named, environmentNames);
  const timeLimitMs = durationMs('--time-limit', options.timeLimit);
  const store = resolve(options.store);
  const started = new Date();
  const startMs = performance.now();
  const nowMs = (): number => performance.now() - startMs;
  using interrupts = new Interrupts(say, { stopping: 'stopping: the page shows the results so far' });
  const report = checkReport(candidate, { ...circumstances, today });
  const lost = lostText(report.zones);
  const isSafe = report.safety === 'safe';
  const isTested = isSafe && system === undefined && environment !== null;
  if (isTested && lost !== null) say(`DO NOT: ${lost}. The tests run anyway; Ctrl-C writes the page immediately.`);
  const tests = isTested
    ? await performTests({
        candidate,
        today,
        environment: await environmentNamed(environment, [], paxosSimulation),
        delays: circumstances.delays,
        store,
        startedAt: timeStamp(started),
        timeLimitMs,
        nowMs,
        signal: interrupts.stop,
        say,
      })
    : { trials: [], controls: [], measured: [] };
  const certificate: Certificate = {
    version: 1,
    startedAt: started.toISOString(),
    tookMs: Math.round(nowMs()),
    command: commandOf(file, { ...options, ...(environment !== null && { environment }) }),
    candidate: systemText(candidate),
    today: systemText(today),
    safety: report.safety,
    objection: isSafe ? null : objectionIn(report),
    proof: {
      today: requirementLines(today, checkReport(today, circumstances)),
      candidate: requirementLines(candidate, report),
    },
    counterexample: counterexampleIn(report, file),
    comparison: comparison(today, candidate, circumstances),
    zones: report.zones,
    ...tests,
    delaysFrom: options.latency ?? null,
    environment,
    isInterrupted: interrupts.stop.aborted,
    isBuiltIn: system === undefined,
    nodes: nodesText(system, isSafe),
    changeOver: changeOverText(today, candidate),
    notCovered: [
      ...(isTested && tests.measured.length === 0
        ? ['Answer times: there was no time to measure them, or the nodes did not start.']
        : []),
      ...notCovered(options, isTested),
    ],
  };
  const answer = answerOf(certificate, lost);
  const directory = newDirectory(join(store, 'certificates'), timeStamp(started));
  const page = join(directory, 'certificate.html');
  writeFileSync(page, certificatePage(certificate, answer));
  writeJson(join(directory, 'certificate.json'), { ...certificate, answer });
  print(answer, certificate, { page, isJson: options.json === true });
  return exitStatus[answer.verdict];
}

function objectionIn({ reason, consequence, nearestSafe }: CheckReport): string {
  if (reason !== null) return reason;
  const harm = consequence === 'alarm' ? 'a leader may find two values and stop' : 'two values may be chosen';
  return `the quorums are unsafe: ${harm}; the nearest safe ones are ${nearestSafe.map(({ text }) => text).join(' or ')}`;
}

function counterexampleIn({ witness }: CheckReport, file: string): readonly string[] {
  if (witness === null) return [];
  return [...witnessText(witness), `See it happen: npx ballotproof quorum break ${shellQuoted(file)} --run`];
}

/** Nodes with both settings may lead in any order. */
function changeOverText(today: QuorumSystem, candidate: QuorumSystem): string {
  const orders = [
    [today, candidate],
    [candidate, today],
  ];
  const how = 'The built-in node changes its quorums while it runs ("quorum change").';
  return orders.every((rounds) => examineRounds(rounds).safety === 'safe')
    ? `Old and new quorums always share a node. ${how} In your own system, change them through the log, or while all nodes are stopped.`
    : `Old and new quorums need not share a node. Nodes with old and new quorums must never run at the same time: a rolling change can lose writes. ${how}`;
}

function nodesText(system: string | undefined, isSafe: boolean): string {
  if (system !== undefined) return `No tests ran. The new quorums were not tested on the nodes of ${system}.`;
  return isSafe
    ? "The tests used Ballotproof's built-in nodes. They show what the quorums do, not what your implementation does with them."
    : 'No tests ran: only safe quorums are tested.';
}

function notCovered({ latency, zones, today, environment }: CertifyOptions, isTested: boolean): readonly string[] {
  const ofTests = [
    ...(environment === 'sim' ? ['Real nodes: all nodes in the tests were simulated.'] : []),
    latency === undefined
      ? 'The delays between your nodes: specify them with --latency.'
      : 'Faults combined with your network delays: the delays were applied only when measuring answer times.',
    'The load of your clients, and faults that last longer than the tests.',
  ];
  return [
    ...(today === undefined ? ['Your current quorums: majorities were assumed; specify others with --today.'] : []),
    'Your own implementation: give it these quorums and test it with "ballotproof run --system", or check its votes with "ballotproof check --claims".',
    ...(isTested ? ofTests : ['Faults, load and answer times: no nodes ran.']),
    zones === undefined
      ? 'Which nodes may fail together: specify them with --zones.'
      : 'The loss of a whole zone: it was computed, not tested.',
    'The change itself, from the old quorums to the new ones.',
  ];
}

function commandOf(file: string, options: CertifyOptions): string {
  const given = (['zones', 'today', 'latency', 'system', 'environment'] as const).flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`--${name} ${shellQuoted(value)}`];
  });
  return [
    'npx ballotproof quorum certify',
    shellQuoted(file),
    ...given,
    `--time-limit ${shellQuoted(options.timeLimit)}`,
  ].join(' ');
}

function print(
  { words, reason }: Answer,
  certificate: Certificate,
  { page, isJson }: Readonly<{ page: string; isJson: boolean }>,
): void {
  const lines = [`${words}: ${reason}.`, ...certificate.counterexample.map((line) => `  ${line}`), `Page: ${page}`];
  if (isJson) process.stdout.write(`${JSON.stringify({ ...certificate, page })}\n`);
  (isJson ? process.stderr : process.stdout).write(visibleText(`${lines.join('\n')}\n`));
}

function say(line: string): void {
  process.stderr.write(`${visibleText(line)}\n`);
}
