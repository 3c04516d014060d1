import { basename } from 'node:path';
import { warn, writeSummary } from './ci-files.mjs';

// The last step of action.yml. It says where the archive is, and which uploads have failed. Those do not change the status of the job.

const { env } = process;
const file = basename(env.BALLOTPROOF_ARCHIVE ?? '');
const hasArchiveFailed = env.BALLOTPROOF_HAS_ARCHIVE_FAILED === 'true';
const remedy = /^https:\/\/(?:github\.com|.+\.ghe\.com)$/.test(env.GITHUB_SERVER_URL ?? 'https://github.com')
  ? 'The log of the job has the reason. If the storage quota is used up, delete old artifacts.'
  : 'GitHub Enterprise Server does not take the uploads of this action. Upload the folder "store" in a step of your own.';

const failures = [];
if (hasArchiveFailed) failures.push(`The upload of the pages and the runs failed, so this job has no archive.`);
if (env.BALLOTPROOF_HAS_LEDGER_FAILED === 'true')
  failures.push('The upload of the ledger of bugs failed, so only the cache keeps the newest one.');

const paragraphs = [];
if (file !== '' && !hasArchiveFailed)
  paragraphs.push(
    `To see the pages, download \`${file}\` from the artifacts of this run, and unpack it in your project with \`tar -xzf ${file}\`.`,
  );
if (failures.length > 0) {
  paragraphs.push([...failures, remedy].join(' '));
  warn('An upload failed', paragraphs.at(-1));
}
if (paragraphs.length > 0) writeSummary(() => paragraphs.join('\n\n'));
