import { randomUUID } from 'node:crypto';
import { packageVersion, sourceCommit, storeFull } from '#foundation';
import type { Finding } from '#harness/judge';
import type { NightRecord } from '../night.ts';
import { endingWords } from '../night-words.ts';
import { outcomeSoFar } from '../subcommand/record-findings.ts';
import { type CommandOutcome, type CommandRequest, runCommand } from '../subcommand/run-command.ts';
import type { RunningNight } from './running-night.ts';

type Request = Omit<CommandRequest, 'signal'> &
  Pick<NightRecord, 'kind' | 'seed' | 'expects' | 'retests' | 'isRepetition'>;

/**
 * Runs a command of a night, whose findings go to the journal and to `onFound` as they appear. Returns its final record, which has them however the
 * command ends. A full disk stops the night.
 */
export async function runRecorded(
  night: RunningNight,
  request: Request,
  onFound: (record: NightRecord) => void,
): Promise<NightRecord> {
  const { journal, store } = night.files;
  const { kind, command, seed, expects, retests, isRepetition } = request;
  const ownCommit = (await sourceCommit()) ?? packageVersion();
  const details = {
    ...(expects !== undefined && { expects }),
    ...(retests && { retests }),
    ...(isRepetition && { isRepetition }),
    ...(night.before.length > 0 && { resumedAt: night.before.length }),
  };
  const stub = { id: randomUUID(), kind, command, seed, ownCommit, ...details };
  const fromBytes = journal.sizeBytes;
  const onFindings = (findings: readonly Finding[], isStored: boolean): void => {
    const record = { ...stub, ...outcomeSoFar(findings, store) };
    if (isStored) night.notice(record);
    else night.add(record);
    onFound(record);
  };
  const place = { path: journal.path, store, stub };
  const outcome = await runCommand({ ...request, store, signal: night.signal, journal: place, onFindings });
  if (hasMetFullDisk(outcome, store)) night.stop(endingWords.fullDisk);
  const isCutOff = night.signal.aborted || outcome.lostTo !== undefined;
  const soFar = journal.records(fromBytes).find(({ id }) => id === stub.id);
  return finalRecord({ ...stub, ...outcome, ...(isCutOff && { isCutOff }) }, soFar);
}

/** Only a command that reaches its verdict may revise the findings that it has recorded. */
function finalRecord(ended: NightRecord, soFar: NightRecord | undefined): NightRecord {
  const own = findingsOf(ended);
  const isWhole = ended.isCutOff !== true && ended.verdict !== 'failed';
  if (isWhole && own.length > 0) return ended;
  const isMissing = ({ fingerprint, directory }: Finding): boolean =>
    own.every((one) => one.fingerprint !== fingerprint && (directory === null || one.directory !== directory));
  const [main, ...more] = [...own, ...(soFar === undefined ? [] : findingsOf(soFar)).filter(isMissing)];
  if (main === undefined) return ended.isCutOff === true ? { ...ended, verdict: 'unknown' } : ended;
  const hasFailed = ended.isCutOff !== true && ended.verdict === 'failed';
  return {
    ...ended,
    ...(hasFailed ? { doubt: ended.doubt ?? ended.sentence, standing: 'new' } : { verdict: 'invalid' }),
    ...main,
    ...(more.length > 0 && { moreFindings: more }),
  };
}

function findingsOf(record: NightRecord): readonly Finding[] {
  const { fingerprint, sentence, directory, reproduce } = record;
  if (fingerprint === null) return [];
  const keys = [
    'names',
    'fails',
    'isExplained',
    'isWrongData',
    'evidence',
    'reasonId',
    'standing',
    'entry',
    'hinders',
  ] as const;
  const details = keys.flatMap((key) => (record[key] === undefined ? [] : [[key, record[key]] as const]));
  return [
    { ...Object.fromEntries(details), fingerprint, sentence, exitWords: record.exitWords, directory, reproduce },
    ...(record.moreFindings ?? []),
  ];
}

function hasMetFullDisk({ verdict, hasMetFullStore = false }: CommandOutcome, store: string): boolean {
  return hasMetFullStore || (verdict !== 'valid' && storeFull(store) !== null);
}
