import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type AnswerPart, oneLine, oneScreen, screenSize, unwrapped, wholeAnswer } from './one-screen.ts';

const numbered = (count: number, word: string): string[] =>
  Array.from({ length: count }, (_, at) => `${word} ${at + 1}`);
const linesOf = (text: string): string[] => text.trimEnd().split('\n');

test('items stand in one column, and what is copied follows its label directly', () => {
  const text = oneScreen([
    [{ items: ['INVALID: a write is lost.'] }],
    [
      { label: 'Steps', items: ['1. Kill n1.', '2. Start it.'] },
      { label: 'Empty', items: [] },
    ],
    [],
    [{ label: 'Page', items: ['/a/b.html'], isToCopy: true }],
  ]);
  expect(text).toBe(
    'INVALID: a write is lost.\n\nSteps:      1. Kill n1.\n            2. Start it.\n\nPage: /a/b.html\n',
  );
});

test('a long item is wrapped between words, and can be joined again', () => {
  const sentence = numbered(30, 'word').join(' ');
  const text = oneScreen([[{ label: 'Trigger', items: [sentence, 'second'] }]]);
  expect(linesOf(text)).toHaveLength(4);
  expect(unwrapped(text)).toBe(`Trigger:    ${sentence}\n            second\n`);
});

test('a long name moves to the next line whole, and a count takes room only from the last line', () => {
  const name = 'x'.repeat(100);
  expect(unwrapped(oneScreen([[{ label: 'Code', items: [`never ran: ${name}`] }]]))).toContain(name);
  const words = 'a '.repeat(80).trim();
  const [first] = linesOf(oneScreen([[{ label: 'Details', items: [words, 'more'], itemsMax: 1 }]]));
  expect(first?.length).toBeGreaterThan(screenSize.columns - 2);
});

test('a command is never wrapped or cut', () => {
  const command = `run ${'--flag value '.repeat(100)}--seed 1`;
  expect(oneScreen([[{ label: 'Reproduce', items: [command], isToCopy: true }]])).toBe(`Reproduce: ${command}\n`);
});

test('optional items go first, from the end, and the screen counts them', () => {
  const answer = [
    [{ label: 'Steps', items: numbered(30, 'step'), itemsMin: 2 }],
    [
      { label: 'Not tested', items: numbered(5, 'fault') },
      { label: 'Runs', items: ['seven'], itemsMin: 0 },
    ],
  ];
  const text = oneScreen(answer);
  expect(linesOf(text)).toHaveLength(24);
  expect(text).toContain('step 18 (and 12 more)\n\nNot tested: fault 1');
  expect(text).toMatch(/fault 5\n$/);
  expect(wholeAnswer(answer)).toMatch(/step 30\n[^]*seven\n$/);
});

test('a part that is never cut keeps its items and words, and the others give way', () => {
  const items = [...numbered(14, 'figure'), numbered(60, 'word').join(' ')];
  const text = oneScreen([[{ items: numbered(30, 'row') }], [{ items, isNeverCut: true }]]);
  expect(linesOf(text)).toHaveLength(24);
  expect(unwrapped(text)).toContain(`more)\n${items.join('\n')}\n`);
});

test('a heading is not left without a row', () => {
  const below = (lines: number, part: AnswerPart): string[] =>
    linesOf(oneScreen([[{ items: numbered(lines, 'line') }, part]])).slice(-2);
  const table = { items: ['heading', ...numbered(3, 'row')], hasHeading: true };
  expect(below(23, { ...table, itemsMin: 0 })).toEqual(['line 22', 'line 23']);
  expect(below(23, { ...table, itemsMin: 1 })).toEqual(['heading', 'row 1 (and 2 more)']);
  expect(below(22, { items: ['first', 'Steps:', 'step'], itemsMin: 1 })).toEqual(['line 22', 'first (and 2 more)']);
});

test('a line that is cut does not end with a label', () => {
  const text = 'All went well. Thin rules: keep-promise, write-back.';
  expect([22, 30, 42].map((columns) => oneLine(text, columns))).toEqual([
    'All went well. …',
    'All went well. …',
    'All went well. Thin rules: keep-promise,…',
  ]);
});

test('a part may show fewer items than there is room for', () => {
  const answer = [[{ label: 'Keys', items: numbered(5, 'key'), itemsMax: 2 }]];
  expect(oneScreen(answer)).toBe('Keys:       key 1\n            key 2 (and 3 more)\n');
  expect(wholeAnswer(answer)).toContain('key 5');
});

test('a line shows control characters, and ends with a mark if it is cut', () => {
  expect(oneLine('a\u001b[2J\n  b')).toBe(String.raw`a\u001b[2J b`);
  expect(oneLine('one two three four', 14)).toBe('one two three…');
  expect(oneLine('it took a good 12 ms in all', 19)).toBe('it took a good…');
  expect(oneLine('😀'.repeat(9), 8)).toBe('😀😀😀…');
});

test('every answer fits, and keeps the start of each part that has to stay', () => {
  const item = fc.string({ unit: 'binary', maxLength: 500, size: 'max' }).map((text) => `x${text}`);
  const part: fc.Arbitrary<AnswerPart> = fc.record(
    { label: fc.constant('Label'), items: fc.array(item, { minLength: 1, maxLength: 12 }), itemsMin: fc.constant(1) },
    { requiredKeys: ['label', 'items'] },
  );
  const fits = fc.property(fc.array(fc.array(part, { maxLength: 3 }), { maxLength: 5 }), (answer) => {
    const lines = linesOf(oneScreen(answer));
    expect(lines.length).toBeLessThanOrEqual(screenSize.lines);
    expect(lines.filter((line) => line.length > screenSize.columns)).toEqual([]);
    expect(lines.filter((line) => line.startsWith('Label:      x'))).toHaveLength(answer.flat().length);
  });
  fc.assert(fits, { numRuns: 25 });
});

test('commands that find no room are counted', () => {
  const lines = linesOf(oneScreen([[{ label: 'Debug', items: numbered(30, 'gdb'), isToCopy: true }]]));
  expect(lines.slice(-2)).toEqual(['Debug: gdb 23', '            (and 7 more)']);
});

test('a long row of spaces takes no long time', () => {
  expect(oneLine(`a${' '.repeat(300_000)}b`, 5)).toMatch(/^a *…$/);
});
