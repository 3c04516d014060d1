import { basename } from 'node:path';
import { strongestVerdict, type VerdictKind } from '#checker';
import { type Answer, counted, oneScreen, remedyPart, untestedLabel, withShortNames } from '#foundation';
import { limitPhrases } from '#harness/judge';
import { codePart, failureWords } from '#harness/report';
import { entryPart, listPart, otherFailuresParts, runParts, verdictParts } from '../lab/answer-parts.ts';
import { isExcused } from '../retest/retest-findings.ts';
import type { TestedFile } from './run-test-file.ts';

/** The answer of `retest`. Of several files, each gets one line. */
export function testedFilesText(files: readonly TestedFile[]): string {
  const [only] = files;
  return oneScreen(only !== undefined && files.length === 1 ? fileAnswer(only) : filesAnswer(files));
}

/** The verdict on several files. */
export function testedFilesSummary(files: readonly TestedFile[]): Readonly<{ verdict: VerdictKind; sentence: string }> {
  const count = (wanted: VerdictKind): number => files.filter(({ verdict }) => verdict === wanted).length;
  return {
    verdict: strongestVerdict(files.map(({ verdict }) => verdict)),
    sentence: `of ${counted(files.length, 'regression test')}, ${count('valid')} passed, ${count('invalid')} failed and ${count('unknown')} ended unknown`,
  };
}

function fileAnswer(tested: TestedFile): Answer {
  const { file, verdict, sentence, headline, steps, violations, findings, notes, directory } = tested;
  const [first, ...others] = violations
    .toSorted((one, other) => Number(other.isRecorded) - Number(one.isRecorded))
    .map(failureWords);
  const numbered = steps.map((text, index) => `${index + 1}. ${text}`);
  const known = findings
    .filter(isExcused)
    .map(({ fingerprint, ...told }) => `${fingerprint}: ${failureWords(told).what}`);
  return [
    [
      ...verdictParts(verdict, { ...headline, head: `${file}: ${headline?.head ?? sentence}` }),
      { label: 'Failure', items: first === undefined ? [] : [first.what] },
      listPart('Steps', first === undefined ? [] : numbered, 3),
      ...(first === undefined ? [] : [codePart(first)]),
      listPart(
        'Also',
        others.map(({ what }) => what),
        1,
      ),
      { label: 'Note', items: notes.map(withShortNames), itemsMin: 2 },
      listPart('Known', known, 1),
      ...otherFailuresParts(tested.otherFailures),
      remedyPart(verdict, tested.reasonId),
    ],
    [...runParts(directory), entryPart(findings.filter((finding) => !isExcused(finding)))],
  ];
}

function filesAnswer(files: readonly TestedFile[]): Answer {
  const { verdict, sentence } = testedFilesSummary(files);
  const ended = (wanted: VerdictKind): readonly TestedFile[] => files.filter((one) => one.verdict === wanted);
  const [failed, unknown, passed] = [ended('invalid'), ended('unknown'), ended('valid')];
  // The files mostly share a folder, and a line has little room.
  const isClear = new Set(files.map(({ file }) => basename(file))).size === files.length;
  const nameOf = ({ file }: Pick<TestedFile, 'file'>): string => (isClear ? basename(file) : file);
  const lineOf = (one: TestedFile): string => `${nameOf(one)}: ${failureWords(one.violations[0] ?? one).what}`;
  const limited = passed.flatMap(({ file, headline }) =>
    limitPhrases(headline?.untested).map((limit) => ({ file: nameOf({ file }), limit })),
  );
  const limitLines = [...Map.groupBy(limited, ({ limit }) => limit)].map(
    ([limit, own]) => `${own.length === 1 ? own[0]?.file : counted(own.length, 'file')}: ${limit}`,
  );
  const [worst] = [...failed, ...unknown];
  const known = new Set(
    files.flatMap(({ findings }) => findings.flatMap((one) => (one.standing === 'known' ? one.fingerprint : []))),
  );
  const runs = passed.reduce((sum, one) => sum + one.runs, 0);
  return [
    [
      ...verdictParts(verdict, { head: sentence }),
      listPart('Failed', failed.map(lineOf), 8),
      listPart('Unknown', unknown.map(lineOf), 4),
      listPart(
        'Passed',
        passed.length === 0 ? [] : [`in ${counted(runs, 'run')}: ${passed.map(nameOf).join(', ')}`],
        1,
      ),
      worst === undefined ? { label: untestedLabel, items: limitLines } : listPart(untestedLabel, limitLines, 3),
      { label: 'Known', items: known.size === 0 ? [] : [`${counted(known.size, 'known bug')} came up.`] },
      remedyPart(verdict, unknown[0]?.reasonId),
    ],
    [
      { items: worst === undefined ? [] : ['For the details of a file, retest it alone, or add --json.'] },
      ...runParts(worst?.directory ?? null),
    ],
  ];
}
