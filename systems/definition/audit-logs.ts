import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Op } from '#checker';
import { mayFailMappedFiles } from '#harness/environments';
import type { CollectedNode, SystemAudit } from '#ports';
import { busError, crashReport } from './crash-reports.ts';
import { logPattern } from './log-pattern.ts';
import { processEndAlarm } from './named-processes.ts';
import type { PlannedDefinition } from './planned-definition.ts';

/** `faults`: those of the schedule, such as `disk:full`. */
export type LoggedRun = Pick<PlannedDefinition, 'alarms' | 'allowedAlarms'> &
  Readonly<{ faults: readonly string[]; ops: readonly Op[] }>;

type LogAudit = Pick<SystemAudit, 'alarms' | 'findings'>;

const quotedLengthMax = 300;

/** Searches the logs for the alarms of the definition, and for the first report of each kind of crash. */
export async function auditLogs(files: readonly CollectedNode[], run: LoggedRun): Promise<LogAudit> {
  const audits = await Promise.all(files.map((file) => auditLog(file, run)));
  return { alarms: audits.flatMap(({ alarms }) => alarms), findings: audits.flatMap(({ findings }) => findings) };
}

async function auditLog({ node, log }: CollectedNode, run: LoggedRun): Promise<LogAudit> {
  if (log === null) return { alarms: [], findings: [] };
  const { allowedAlarms, faults, ops } = run;
  // Runs of earlier releases keep their rule: only alarms count, and all of them are texts.
  const isEarlier = allowedAlarms === undefined;
  const alarms = [...run.alarms, processEndAlarm].map((entry) =>
    isEarlier ? (line: string) => line.includes(entry) : logPattern(entry),
  );
  const allowed = (allowedAlarms ?? []).map(logPattern);
  const excused = new Set(faults.some(mayFailMappedFiles) ? [busError] : []);
  const isEcho = echoTest(ops);
  const [messages, crashes, allowedLines] = [new Set<string>(), new Map<string, string>(), [] as string[]];
  let [before, number] = ['', 0];
  for await (const line of createInterface({ input: createReadStream(log), crlfDelay: Number.POSITIVE_INFINITY })) {
    const report = isEarlier ? null : crashReport(line, before);
    [before, number] = [line, number + 1];
    const isAlarm = alarms.some((matches) => matches(line));
    if (!isAlarm && (report === null || excused.has(report.what) || isEcho(report.text))) continue;
    const quoted = `in line ${number} of its log: ${line.trim().slice(0, quotedLengthMax)}`;
    if (allowed.some((matches) => matches(line))) allowedLines.push(quoted);
    else if (isAlarm) messages.add(line.trim());
    else if (report !== null && !crashes.has(report.what)) crashes.set(report.what, quoted);
  }
  return {
    alarms: [...messages].map((message) => ({ node, message })),
    findings: [
      ...[...crashes].map(([what, quoted]) => ({
        row: `${what} in a log`,
        verdict: 'invalid' as const,
        sentence: `${node} has ${what} ${quoted}`,
      })),
      ...allowedLines.slice(0, 1).map((quoted) => ({
        row: 'an allowed alarm',
        verdict: 'valid' as const,
        sentence: `"allowedAlarms" excuses ${allowedLines.length} of the lines of ${node}, the first ${quoted}`,
      })),
    ],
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
