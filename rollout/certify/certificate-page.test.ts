import { expect, test } from 'vitest';
import { accountOf, limit, noEvidence } from '#harness/judge';
import type { QuorumSystem } from '#quorums';
import { comparison, usualCircumstances } from '#quorums/report';
import { expectOneScreen } from '../../cli/testing/screen-limits.ts';
import { unlabelledBars } from '../../harness/report/page/testing/unlabelled-bars.ts';
import { crashFigures } from '../measure/crash-figures.ts';
import { type AnswerTimeFacts, answerTime } from './answer-time.ts';
import type { Certificate } from './certificate.ts';
import { certificatePage } from './certificate-page.ts';
import { certifiedText } from './certified-text.ts';
import { comparedCrashes } from './crashes-text.ts';
import { crashedTrial } from './testing/failed-trial.ts';
import { sizes } from './testing/sizes.ts';
import { picksSentence } from './wanted-picks.ts';

const today: QuorumSystem = { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: null };
const candidate: QuorumSystem = { ...today, fast: 4 };

const certificate: Certificate = {
  version: 1,
  startedAt: '2027-01-31T12:00:00.000Z',
  tookMs: 1,
  command: '',
  candidate: 'N=5 L=3 R=3 F=4',
  today: 'N=5 L=3 R=3',
  safety: 'safe',
  objection: null,
  comparison: comparison(today, candidate, usualCircumstances),
  crashes: { today: {}, candidate: {}, loss: null },
  proof: { today: [], candidate: [] },
  counterexample: [],
  zones: null,
  trials: [],
  controls: [],
  measured: [],
  delaysFrom: null,
  environment: 'process',
  isInterrupted: false,
  model: {},
  isNotForRaft: false,
  isTodayUnsafe: false,
  addedSettings: [],
  softwareFindings: [],
  takesQuorums: true,
  isBuiltIn: true,
  controlsIntro: 'The same random clusters with a deliberate bug:',
  paths: [],
  missing: [],
  contestedPicks: null,
  denseHunt: null,
  rules: [],
  phases: null,
  change: null,
  nodes: '',
  changeOver: '',
  account: { tested: [], missing: [] },
  notCovered: [],
};

const facts: AnswerTimeFacts = {
  setting: 'N=5 L=3 R=3 F=4',
  path: 'fast',
  mediansMs: [42, 44, 41],
  rates: [200, 210, 190],
  predictedMs: 40,
  withoutDelaysMs: 21,
  tasksPerProcessor: 0,
};

/** The cells of the rows about answer times, without the heading. */
function answerTimeRows(measured: Certificate['measured']): readonly (readonly string[])[] {
  const page = certificatePage({ ...certificate, measured }, { verdict: 'valid', words: '', reason: '' });
  const [, section = ''] = page.split('<h2>Answer times</h2>');
  const rows = section.split('<h2>')[0]?.split('<tr>').slice(2) ?? [];
  return rows.map((row) => Array.from(row.matchAll(/<td>(.*?)<\/td>/g), ([, cell = '']) => cell));
}

const limits = Array.from({ length: 30 }, (_, at) => limit(`limit ${at}`, `reason ${at}`));
const account = accountOf({
  wanted: [{ subject: 'promise:right answers', isRequired: false, why: '' }, ...limits],
  evidence: {
    ...noEvidence,
    shown: { 'promise:right answers': 2 },
    stakes: { 'promise:right answers': { count: 70, unit: 'operation' } },
  },
});
const green = { verdict: 'valid', words: 'NO OBJECTION FOUND', reason: 'all tests passed. It took long' } as const;
const kept = 'Promises: right answers (70 operations).';

test('a full screen gives up the details of the tests for the first limits, and the page has the whole account', () => {
  const tested = { ...certificate, account, mixedScenes: 'Many scenes.' };
  const text = certifiedText({ certificate: tested, answer: green, page: '/a/certificate.html' });
  expectOneScreen(text);
  expect(text).toMatch(/^NO OBJECTION FOUND: all tests passed\.\nIt took long\.\n\nNot tested: limit 0 \(reason 0\)/);
  expect(text).toMatch(
    /\(reason 17\)\. \(and 12 more\)\nTested: +1 of 1 promise was tested and held\. \(and 1 more\)\n\nPage: /,
  );
  const page = certificatePage(tested, green);
  expect([page.includes(kept), page.match(/limit \d+ \(reason/g)?.length]).toEqual([true, limits.length]);
});

test('the screen has the kept promises, and does not repeat the reason of its answer', () => {
  const tested = { ...certificate, account: { ...account, missing: account.missing.slice(0, 2) } };
  const answer = { verdict: 'unknown', words: 'NOT ENOUGH EVIDENCE', reason: 'reason 0' } as const;
  expect(certifiedText({ certificate: tested, answer, page: 'page' })).toContain(
    `Not tested: limit 1 (reason 1).\nTested:     1 of 1 promise was tested and held.\n            ${kept}`,
  );
});

test('an objection claims no kept promise', () => {
  const [tested, answer] = [{ ...certificate, account }, { ...green, verdict: 'invalid' } as const];
  expect(certifiedText({ certificate: tested, answer, page: 'page' })).not.toMatch(/tested/i);
  expect(certificatePage(tested, answer)).not.toContain(kept);
});

test('a finding of the software follows the answer with its command, on the screen and on the page', () => {
  const blame = { on: 'today', sentence: '', directory: 'old-run', isCleared: true } as const;
  const trials = [{ ...crashedTrial('a panic'), command: 'run --seed 7', directory: 'new-run', blame }];
  const tested = { ...certificate, trials, softwareFindings: trials };
  const answer = { verdict: 'valid', words: 'NO OBJECTION FOUND', reason: 'it passed' } as const;
  const text = certifiedText({ certificate: tested, answer, page: 'page' });
  expect(text).toMatch(/^NO OBJECTION FOUND: it passed\.\nFinding: .*a panic\n[^]*^Reproduce: run --seed 7$/m);
  expect(text).not.toMatch(/Blame|To do/);
  expect(certificatePage(tested, answer)).toMatch(/<\/header>\s*<h2>Findings of the.*a panic.*old-run.*run --seed 7/s);
});

test('the first lines of the page say that no contested pick could be seen', () => {
  const contestedPicks = { counts: null, sentence: picksSentence(null) };
  const page = certificatePage({ ...certificate, contestedPicks }, { verdict: 'valid', words: '', reason: '' });
  expect(page.split('</header>')[0]).toContain('No contested pick could be seen');
});

test('the page begins with a loss of crashes, and shows no figure of a path that writes cannot use', () => {
  const [was, will] = [2, 1].map((crashes) => ({ writes: { promised: 2, measured: crashes } }));
  const crashes = comparedCrashes(was ?? {}, will ?? {}, false);
  const page = certificatePage({ ...certificate, crashes }, { verdict: 'valid', words: '', reason: '' });
  expect(page.split('</header>')[0]).toContain('Writes survive fewer crashes after this change: 1 instead of 2');
  expect(page).toContain('<td>writes, whichever nodes crash</td><td>2</td><td>2</td><td>2</td><td>1</td>');
  expect(page).not.toContain(': crashes survived');
});

test('the page shows predicted and measured latencies side by side, and why they differ', () => {
  const slow = { ...facts, mediansMs: [61] };
  expect(answerTimeRows([answerTime(facts), answerTime(slow)])).toEqual([
    [facts.setting, 'fast path', '40.0 ms', '42.0 ms', '41.0 to 44.0 ms', '1.05: agrees', ''],
    [facts.setting, 'fast path', '40.0 ms', '61.0 ms', '-', '1.52', expect.stringContaining('took 21.0 ms here')],
  ]);
});

test('without delays the comparison columns are omitted', () => {
  const [cells] = answerTimeRows([answerTime({ ...facts, predictedMs: null })]);
  expect(cells).toEqual([facts.setting, 'fast path', '42.0 ms', '41.0 to 44.0 ms']);
});

test.each([
  [[250, 260, 240], '200 writes per second, and 250 today. The new quorums were slower in every run.'],
  [[250, 260, 205], 'this may be noise'],
])('throughput is compared with that of the current setting, %j', (rates, sentence) => {
  const measured = [answerTime(facts), answerTime({ ...facts, setting: certificate.today, path: 'classic', rates })];
  expect(certificatePage({ ...certificate, measured }, { verdict: 'valid', words: '', reason: '' })).toContain(
    sentence,
  );
});

test('pictures of gains and losses come before the table', () => {
  const flexible = comparison(today, { ...today, phase1: 4, classic: 2 }, usualCircumstances);
  const figuresOf = (setting: string) => crashFigures(sizes(setting), { hasLeader: true, needs: 'phase2' }, []);
  const crashes = comparedCrashes(figuresOf('5/3/3'), figuresOf('5/4/2'), false);
  const page = certificatePage(
    { ...certificate, comparison: flexible, crashes },
    { verdict: 'valid', words: '', reason: '' },
  );
  const [picture = ''] = page.slice(page.indexOf('<svg'), page.indexOf('<table')).split('</svg>');
  expect(picture).toContain('Crashes survived. writes, whichever nodes crash: today 2, calculated, new 1, calculated;');
  expect(picture).toMatch(/>writes, whichever nodes crash<.*\n.*▼ loss[^]*>writes if the leader lives<.*\n.*▲ gain/);
});

test('each rule has its count, or the reason why it was not tested', () => {
  const rules = [
    { id: 'a', words: 'One rule.', scenes: { sim: 7 }, notTested: null, applies: true },
    { id: 'b', words: 'Another.', scenes: {}, notTested: 'no fast rounds', applies: true },
  ];
  const page = certificatePage({ ...certificate, rules }, { verdict: 'valid', words: '', reason: '' });
  expect(page).toMatch(/1 of the 2 rules.*One rule.*7 in the simulator.*Another.*none:.*no fast rounds/s);
});

test('every bar of the comparison has a label', () => {
  const page = certificatePage(certificate, { verdict: 'valid', words: '', reason: '' });
  expect(unlabelledBars(page)).toEqual([]);
});
