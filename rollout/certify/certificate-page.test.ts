import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { accountOf, limit, noEvidence } from '#harness/judge';
import type { QuorumSystem } from '#quorums';
import { checkReport, comparison, usualCircumstances } from '#quorums/report';
import { expectOneScreen } from '../../cli/testing/screen-limits.ts';
import type { Answer, Certificate } from './certificate.ts';
import { certificatePage as pageIn } from './certificate-page.ts';
import { certifiedText } from './certified-text.ts';
import { changeOf, stepWords } from './change-over.ts';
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
  identity: null,
  gain: null,
  measured: [],
  clusters: [],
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

const store = suiteFolder('certificate-page-');
const folder = join(store, 'certificates', 'one');
const certificatePage = (tested: Certificate, answer: Answer): string => pageIn(tested, answer, folder);

const limits = Array.from({ length: 30 }, (_, at) => limit(`limit ${at}`, `reason ${at}`));
const account = accountOf({
  wanted: [{ subject: 'promise:right responses', isRequired: false, why: '' }, ...limits],
  evidence: {
    ...noEvidence,
    shown: { 'promise:right responses': 2 },
    stakes: { 'promise:right responses': { count: 70, unit: 'operation' } },
  },
});
const green = { verdict: 'valid', words: 'NO OBJECTION FOUND', reason: 'all tests passed. It took long' } as const;
const kept = 'Promises: right responses (70 operations).';

test('a full screen gives up the details of the tests for the first limits, and the page has the whole account', () => {
  const tested = { ...certificate, account, mixedScenes: 'Many message schedules.' };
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
  expect(certificatePage(tested, answer)).toMatch(
    /<\/dl>\s*<h2>Findings of the.*a panic.*today's quorums.*run --seed 7/s,
  );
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

test('each rule has its count, or the reason why it was not tested', () => {
  const rules = [
    { id: 'a', words: 'One rule.', scenes: { sim: 7 }, notTested: null, applies: true },
    { id: 'b', words: 'Another.', scenes: {}, notTested: 'no fast rounds', applies: true },
  ];
  const page = certificatePage({ ...certificate, rules }, { verdict: 'valid', words: '', reason: '' });
  expect(page).toMatch(/1 of the 2 rules.*One rule.*7 in the simulator.*Another.*none:.*no fast rounds/s);
});

const passed = { what: 'kills', command: 'run', verdict: 'valid', sentence: '1 of 4 promises was tested.' } as const;
const red = { verdict: 'invalid', words: 'DO NOT', reason: 'it failed' } as const;

test('the screen and the head of the page name the system, its build and its settings', () => {
  const identity = {
    name: 'my-kv',
    definition: '<b>.yaml',
    settings: { sync: '<i>' },
    builds: [
      { environment: 'sim', build: 'abc', imageIds: [] },
      { environment: 'docker', build: 'abc', imageIds: [`sha256:${'3f9a1c'.repeat(10)}`] },
    ],
    hasChanged: true,
    ballotproof: { version: '0.5.0', commit: 'c0ffee' },
  };
  const tested = { ...certificate, identity };
  expect(certifiedText({ certificate: tested, answer: { ...green, verdict: 'invalid' }, page: 'page' })).toMatch(
    /^System: +my-kv \(image 3f9a1c3f9a1c\), tested in the simulator and in containers\.\nWarning: +The files of your/m,
  );
  const [head] = certificatePage(tested, green).split('<h2>');
  expect(head).toMatch(/FOUND<\/strong> for my-kv \(image 3f9a1c3f9a1c\).*were changed.*&lt;b&gt;\.yaml/s);
  expect(head).toMatch(/in the simulator: build abc.*sync=&lt;i&gt;.*Ballotproof 0\.5\.0 \(commit c0ffee\)/s);
});

test('each run is a relative link to its report or its folder, unless it is gone', () => {
  const run = (name: string, hasReport = true): string => {
    mkdirSync(join(store, 'runs', name), { recursive: true });
    if (hasReport) writeFileSync(join(store, 'runs', name, 'report.html'), '');
    return join(store, 'runs', name);
  };
  const blame = { on: 'today', sentence: '', directory: run('old') } as const;
  const page = certificatePage(
    {
      ...certificate,
      trials: [
        { ...passed, directory: run('a #1') },
        { ...passed, directory: join(store, 'gone') },
        { ...crashedTrial('a panic'), directory: run('failed'), blame },
      ],
      controls: [{ what: 'unsafe', command: '', seeds: 1, convicted: 1, directories: [run('control')] }],
      clusters: [{ setting: 'today', directory: run('crashes', false) }],
      gain: { outcome: 'unmeasured', why: '', runs: [{ setting: 'today', directory: run('latency', false) }] },
    },
    red,
  );
  const links = new Set(Array.from(page.matchAll(/href="(.*?)"/g), ([, link = '']) => link));
  const reports = ['failed', 'old', 'a%20%231', 'control'].map((name) => `${name}/report.html`);
  expect(links).toEqual(
    new Set(['../../index.html', ...[...reports, 'crashes/', 'latency/'].map((path) => `../../runs/${path}`)]),
  );
  writeFileSync(join(store, 'index.html'), '');
  expect([...links].every((link) => existsSync(join(folder, decodeURIComponent(link))))).toBe(true);
  expect(page).toContain('run 2 (removed)');
});

test('only the account counts the promises', () => {
  const page = certificatePage({ ...certificate, account, trials: [passed] }, green);
  expect(page.match(/\d+ of \d+ promise/g)).toEqual(['1 of 1 promise']);
});

const zones = [['n1', 'n2'], ['n3', 'n4'], ['n5']].map((nodes, place) => ({ name: `z${place + 1}`, nodes }));
const lostZone = checkReport(sizes('5/4/3'), { ...usualCircumstances, zones, today }).zones;

test.each([
  ['no objection', '5/4/3', {}, green, true],
  ['an unsafe rolling restart', '5/4/2', {}, red, true],
  ['a failed test', '5/4/3', { trials: [crashedTrial('a panic')] }, red, false],
  ['a lost zone', '5/4/3', { zones: lostZone }, red, false],
  ['an unsafe rolling restart and a lost zone', '5/4/2', { zones: lostZone }, red, false],
] as const)('after %s with %s, there are steps only if they may be taken', (_, setting, more, answer, hasSteps) => {
  const how = {
    method: 'rolling-restart',
    isTodayAssumed: false,
    model: {},
    words: stepWords('kv', [setting, undefined]),
  } as const;
  const tested = { ...certificate, ...more, change: changeOf(today, sizes(setting), how), changeOver: 'Restart.' };
  const texts = [certifiedText({ certificate: tested, answer, page: 'page' }), certificatePage(tested, answer)];
  expect(texts.map((text) => /Go in \w+ step|Restart\./.test(text))).toEqual([hasSteps, hasSteps]);
});
