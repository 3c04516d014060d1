import { join } from 'node:path';
import type { AnswerFolder } from '#harness/stored';
import type { Answer, Certificate } from './certificate.ts';
import { certificatePage } from './certificate-page.ts';
import type { Certified, CertifyRequest } from './certify.ts';
import { changeFiles } from './change-over.ts';

/** The content of `certificate.json`. */
export type StoredCertificate = Certificate & Readonly<{ answer: Answer }>;

const pageName = 'certificate.html';

/** Writes the files of a certificate whose answer is not printed yet. False: the page could not be written. */
export function storeCertificate(folder: AnswerFolder, stored: StoredCertificate): boolean {
  const hasFailure = stored.trials.some(({ verdict }) => verdict === 'invalid');
  folder.writeReport(stored, hasFailure);
  return folder.write(pageName, certificatePage(stored, stored.answer, folder.directory));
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
