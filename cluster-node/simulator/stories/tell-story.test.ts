import { describe, expect, test } from 'vitest';
import { StoryError, tellStory } from './index.ts';

const opening = '> a cluster of 3 with quorums 2/2';
const ending = '> how does it end?';
const reported = (...commands: readonly string[]): string =>
  tellStory(['A title', '', opening, ...commands, ending].join('\n'));

describe('a story', () => {
  test('keeps its prose and commands, and shows the actions of the nodes below each command', () => {
    expect(reported('', 'Prose,', '', '> n1 begins a classic round', '    old output', 'and more prose.')).toBe(
      [
        'A title',
        '',
        opening,
        '',
        'Prose,',
        '',
        '> n1 begins a classic round',
        '    n1           on disk: start of round 1 of n1',
        '    n1           begins round 1 of n1',
        '    n1 → n2, n3  1a round 1 of n1, from instance 1',
        '    n1, n2, n3   on disk: promise of round 1 of n1',
        '    n2, n3 → n1  1b round 1 of n1; no votes',
        '    n1           leads in round 1 of n1',
        'and more prose.',
        ending,
        '    n1, n2, n3  executed nothing',
        '    no violation',
        '',
      ].join('\n'),
    );
  });

  test('gives the same text when run again', () => {
    const once = reported('> n1 begins a classic round', '> c1 asks n2 to write x = 1', '> what does each node hold?');
    expect(tellStory(once)).toBe(once);
  });

  test('shows lost messages, and messages to nodes that are down', () => {
    const text = reported('> crash n3', '> lose 1a from n1 to n2', '> n1 begins a classic round');
    expect(text).toContain('n1 ↛ n2  1a round 1 of n1, from instance 1 (lost)');
    expect(text).toContain('n1 ↛ n3  1a round 1 of n1, from instance 1 (down)');
  });

  test('applies a message rule until it ends, and the latest rule first', () => {
    const text = reported(
      '> lose messages from n1',
      '> let 1a from n1 to n2 pass',
      '> n1 begins a classic round',
      '> lose no more messages from n1',
      '> c1 asks n1 to write x = 1',
    );
    expect(text).toContain('n1 → n2  1a round 1 of n1');
    expect(text).toContain('n1 ↛ n3  1a round 1 of n1');
    expect(text).toContain('n1 → n2, n3  2a round 1 of n1');
  });

  test('delivers a held message when it is released, and a repeated one twice', () => {
    const text = reported(
      '> hold 1a to n2',
      '> repeat 1b from n3 to n1',
      '> n1 begins a classic round',
      '> what does each node hold?',
      '> release 1a to n2',
    );
    const [before = '', after = ''] = text.split('> what does each node hold?');
    expect(before).not.toContain('→ n2');
    expect(before.match(/n3 → n1 +1b/g)).toHaveLength(2);
    expect(after).toContain('n1 → n2  1a round 1 of n1');
  });

  test('shows client and number of a command only if another command looks the same', () => {
    const text = reported(
      '> n1 begins a classic round',
      '> c1 asks n1 to read x',
      '> c2 asks n1 to read x',
      '> c1 asks n1 to read y',
    );
    expect(text).toContain('c2 → n1      asks for read x (c2.1)\n');
    expect(text).toContain('c1 → n1      asks for read y\n');
  });

  test('elects a leader by timeout only with "rounds by timeouts"', () => {
    const reported = (options: string): string =>
      tellStory(`A title\n\n${opening}${options}\n> wait 1000 ms\n${ending}`);
    expect(reported('')).not.toContain(' leads in round 1 of ');
    expect(reported(', rounds by timeouts')).toContain(' leads in round 1 of ');
  });

  test('ends at a violation', () => {
    const text = tellStory(reported('> n1 begins a classic round', '> c1 asks n1 to write x = 1'), 'early-answer');
    expect(text).toMatch(/VIOLATION +agreement: n1 considers x=1 chosen in instance 1, but nothing is chosen there/);
    expect(text).toMatch(/> how does it end\?\n {4}the run has ended\n$/);
  });
});

describe('a story is refused', () => {
  test.each([
    ['without a cluster', 'A title\n\n> how does it end?', 'must begin with "a cluster of 3 with quorums 2/2/3"'],
    ['without the last command', `A title\n\n${opening}`, 'must end with "how does it end?"'],
    [
      'with commands after the last one',
      `A title\n\n${opening}\n${ending}\n> crash n1`,
      'must end with "how does it end?"',
    ],
  ])('%s', (_why, story, reason) => {
    expect(() => tellStory(story)).toThrow(StoryError);
    expect(() => tellStory(story)).toThrow(reason);
  });

  test.each([
    ['reboot n1', 'unknown command "reboot n1"'],
    ['crash n4', 'unknown node "n4"'],
    ['lose 2a from n1 to n4', 'unknown node "n4"'],
    ['lose 3a', 'unknown messages "3a"'],
    ['restart n1', 'nothing to end: crash n1'],
    ['crash n1\n> restart n1\n> restart n1', 'nothing to end: crash n1'],
    ['release 2a', 'nothing to end: hold 2a'],
    ['c1 asks n1 again', 'c1 has sent nothing yet'],
    ['c1 asks n1 to read x\n> c1 asks n2 again\n> c1 asks n2 again', 'c1 can ask again only once'],
  ])('with the command "%s"', (command, reason) => {
    expect(() => reported(`> ${command}`)).toThrow(reason);
  });

  test('with an unknown cluster option or impossible quorums', () => {
    expect(() => tellStory(`A title\n\n${opening}, upside down\n${ending}`)).toThrow(
      'unknown cluster option "upside down"',
    );
    expect(() => tellStory(`A title\n\n> a cluster of 3 with quorums 4/2\n${ending}`)).toThrow('from 1 to 3');
  });
});
