import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { type IndexedJob, listInIndex } from '#harness/report';
import { type AnswerFolder, runFiles } from '#harness/stored';
import type { Answer, Certificate } from './certificate.ts';
import { certificatePage } from './certificate-page.ts';
import type { Certified, CertifyRequest } from './certify.ts';
import { changeFiles } from './change-over.ts';
import { runDirectories } from './run-links.ts';

/** The content of `certificate.json`. */
export type StoredCertificate = Certificate & Readonly<{ answer: Answer }>;

const pageName = 'certificate.html';

/** Writes the files of a certificate whose answer is not printed yet, and lists it in the index of its store. False: the page could not be written. */
export function storeCertificate(folder: AnswerFolder, stored: StoredCertificate): boolean {
  const hasFailure = stored.trials.some(({ verdict }) => verdict === 'invalid');
  folder.writeReport(stored, hasFailure);
  if (!folder.write(pageName, certificatePage(stored, stored.answer, folder.directory))) return false;
  const store = dirname(dirname(folder.directory));
  listInIndex(store, folder.directory, indexedCertificate(stored, relative(store, folder.directory), store));
  return true;
}

/** `folder` is relative to the store. */
function indexedCertificate(stored: StoredCertificate, folder: string, store: string): IndexedJob {
  const { startedAt, identity, today, candidate, trials, controls, answer } = stored;
  const pageOf = (directory: string | undefined): string | null => {
    const page = directory === undefined ? null : runFiles(directory).report.html;
    return page !== null && existsSync(page) ? relative(store, page) : null;
  };
  const failed = trials.filter(({ verdict }) => verdict === 'invalid');
  const others = runDirectories({ ...stored, trials: trials.filter((one) => !failed.includes(one)) });
  return {
    kind: 'certificate',
    startedAt,
    page: `${folder}/${pageName}`,
    what: `${identity === null ? '' : `${identity.name}, `}${today} → ${candidate}`,
    verdict: answer.verdict,
    word: answer.words,
    sentence: answer.reason,
    findings: failed.map(({ sentence, directory }) => ({ sentence, page: pageOf(directory) })),
    runs: [...others, ...controls.flatMap(({ directories = [] }) => directories)].flatMap((run) => pageOf(run) ?? []),
  };
}

/** Stores a certificate and prints it. Only then does it count as answered. */
export function answerWith(
  folder: AnswerFolder,
  stored: StoredCertificate,
  { print, say }: Pick<CertifyRequest, 'print' | 'say'>,
): Certified {
  const { answer, ...certificate } = stored;
  const ofChange = certificate.change === null ? [] : changeFiles(certificate.change);
  const written = [
    storeCertificate(folder, stored),
    ...ofChange.map(({ name, content }) => folder.write(name, content)),
  ];
  if (written.includes(false)) say(`some files in ${folder.directory} could not be written`);
  const certified = { certificate, answer, page: join(folder.directory, pageName) };
  print(certified);
  folder.writeReport(stored, false);
  return certified;
}
