import { busError, crashReader, type Op, runtimeError, type SeenLeader } from '#checker';
import { isCutLog, type Secrets } from '#foundation';
import type { AuditFinding, CollectedNode, NodesInRoles, SystemAudit } from '#interfaces';
import { mayFailMappedFiles } from '#nemesis';
import { processEndAlarm } from '../nodes/named-processes.ts';
import type { PlannedDefinition } from '../planned-definition.ts';
import { forEachLine } from './for-each-line.ts';
import { logPattern } from './log-pattern.ts';
import { ReportLines } from './report-lines.ts';
import { termAfter } from './term-after.ts';
import { type LineReader, TrueReadings } from './true-readings.ts';

/** `faults`: those of the schedule, such as `disk:full`. `timeoutMs`: for the search of a thousand lines (default: 30 s). */
export type LoggedRun = Pick<PlannedDefinition, 'alarms' | 'allowedAlarms' | 'leaderLog'> &
  Pick<NodesInRoles, 'roles'> &
  Readonly<{ faults: readonly string[]; ops: readonly Op[]; timeoutMs?: number; secrets?: Secrets | undefined }>;

type LogAudit = Required<Pick<SystemAudit, 'alarms' | 'findings' | 'leaders'>>;

const quotedLengthMax = 300;
const alarmLengthMax = 10_000;

/**
 * Searches the logs for the alarms of the definition, for elections, and for the reports of crashes. Of a side service only the alarms count:
 * it may be anybody's program, and may log the crash of a client or a child as routine.
 */
export async function auditLogs(files: readonly CollectedNode[], run: LoggedRun): Promise<LogAudit> {
  const audits = await Promise.all(files.map((file) => auditLog(file, run)));
  return {
    alarms: audits.flatMap(({ alarms }) => alarms),
    findings: audits.flatMap(({ findings }) => findings),
    leaders: audits.flatMap(({ leaders }) => leaders),
  };
}

async function auditLog({ node, log, isSideService = false }: CollectedNode, run: LoggedRun): Promise<LogAudit> {
  if (log === null || (isSideService && run.alarms.length === 0)) return { alarms: [], findings: [], leaders: [] };
  const { secrets, timeoutMs = 30_000 } = run;
  const readings = new TrueReadings(log, secrets, () => lineReader(run, node, isSideService));
  const messages = new Set<string>();
  const crashes = new Map<string, Readonly<{ quoted: string; lines: ReportLines }>>();
  const allowedLines = [] as string[];
  const leaders: SeenLeader[] = [];
  let number = 0;
  const isSearched = await forEachLine(log, timeoutMs, (line, place) => {
    ({ number } = place);
    const { term, sign } = readings.of(line, place);
    if (term !== null) leaders.push({ node, ...term, line: number, source: `in line ${number} of its log` });
    if (sign === null) {
      for (const { lines } of crashes.values()) lines.follow(number, line);
      return;
    }
    const quoted = `in line ${number} of its log: ${line.trim().slice(0, quotedLengthMax)}`;
    if (sign === 'allowed') allowedLines.push(quoted);
    else if (sign === 'alarm') messages.add(line.trim().slice(0, alarmLengthMax));
    else {
      const crash = crashes.get(sign.what) ?? { quoted, lines: new ReportLines() };
      crash.lines.begin(number, line);
      crashes.set(sign.what, crash);
    }
  });
  const findings = [...crashes].map(
    ([what, { quoted, lines }]): AuditFinding => ({
      row: `${what} in a log`,
      verdict: 'invalid',
      sentence: `${node} has ${what} ${quoted}`,
      node,
      lines: lines.finish(),
    }),
  );
  if (readings.hasGaps) {
    const sentence = `the run ended before the log of ${node} was searched, and some of its lines lack their secrets; make the run again`;
    findings.push({ row: 'a log was not searched', verdict: 'unknown', sentence });
  }
  if (isSearched) readings.store();
  else {
    const sentence = `the search of the log of ${node} took too long at line ${number}; simplify the patterns in "alarms" and "allowedAlarms"`;
    findings.push({ row: 'a log was not searched', verdict: 'unknown', sentence, isComplaint: true });
  }
  if (isCutLog(log)) {
    const sentence = `the log of ${node} was cut at its limit, so the rest was not searched; let the node log less, or raise "logMegabytes"`;
    findings.push({
      row: 'a log was not searched',
      verdict: 'unknown',
      sentence,
      reasonId: 'cutLog',
      isComplaint: true,
    });
  }
  if (allowedLines.length > 0) {
    const sentence = `"allowedAlarms" suppresses ${allowedLines.length} of the lines of ${node}, the first ${allowedLines[0]}`;
    findings.push({ row: 'an allowed alarm', verdict: 'valid', sentence });
  }
  return {
    alarms: [...messages].map((message) => ({
      node,
      message,
      ...(message.includes(processEndAlarm) && { isGeneric: true }),
    })),
    findings,
    leaders,
  };
}

/** For a run that is still going on. It does not know what the clients have sent, so `auditLogs` may still excuse a line. */
export function alarmTest(run: Omit<LoggedRun, 'ops'>, node: string): (line: string) => boolean {
  const signIn = signReader({ ...run, ops: [] }, node);
  return (line) => (signIn(line, true) ?? 'allowed') !== 'allowed';
}

/** `what`: the line reports a crash of this kind. */
type Sign = 'alarm' | 'allowed' | Readonly<{ what: string }>;

function lineReader(
  run: LoggedRun,
  node: string,
  isSideService: boolean,
): LineReader<Readonly<{ sign: Sign | null; term: ReturnType<typeof termAfter> }>> {
  const leaderLog = isSideService ? undefined : run.leaderLog;
  const signIn = signReader(run, node);
  return (texts, { isStart }) => {
    const signs = texts.flatMap((text) => signIn(text, isStart && !isSideService) ?? []);
    return {
      sign: signs.find((sign) => sign !== 'allowed') ?? signs[0] ?? null,
      term: leaderLog === undefined || texts[0] === undefined ? null : termAfter(leaderLog, texts[0]),
    };
  };
}

/** Reads the lines of one log in their order. `mayReport`: the text may report a crash, which no later part of a long line does. */
function signReader(run: LoggedRun, node: string): (line: string, mayReport: boolean) => Sign | null {
  const { allowedAlarms, faults, ops } = run;
  const alarms = [...run.alarms, processEndAlarm].map(logPattern);
  const allowed = allowedAlarms.map(logPattern);
  const mayExit = run.roles.some(({ nodes, restarts }) => restarts === true && nodes.includes(node));
  const excused: readonly string[] = [
    ...(faults.some(mayFailMappedFiles) ? [busError] : []),
    ...(mayExit ? [runtimeError] : []),
  ];
  const reportIn = crashReader();
  const isEcho = echoTest(ops);
  return (line, mayReport) => {
    const report = mayReport ? reportIn(line) : null;
    const isAlarm = alarms.some((matches) => matches(line));
    if (!isAlarm && (report === null || excused.includes(report.what) || isEcho(report.text))) return null;
    if (allowed.some((matches) => matches(line))) return 'allowed';
    return isAlarm ? 'alarm' : report && { what: report.what };
  };
}

/** Whether a client has sent a text, which a node may then print. */
function echoTest(ops: readonly Op[]): (text: string) => boolean {
  let sent: string | undefined;
  return (text) => {
    sent ??= ops.flatMap(({ type, key, value }) => (type === 'invoke' ? JSON.stringify([key, value]) : [])).join('');
    return sent.includes(JSON.stringify(text.trim()).slice(1, -1));
  };
}
