import { NamedQuorums, type PlayedScene } from '#nemesis';
import { nodeNames, quorumFamily } from '#quorums';
import { sizes } from '../../certify/testing/sizes.ts';
import { wantedPicks } from '../../certify/wanted-picks.ts';
import type { RuleSetting } from '../rule-needs.ts';

type Step = PlayedScene['steps'][number];
type Drawn = PlayedScene['scene']['steps'][number];

/**
 * A played scene from steps such as `power 23` and `write 1 ok 23+ 24/2`, with semicolons between them. A digit is a node. A wave has the
 * reached nodes, and after `/` the heard ones if they differ. `+`: the sender went on. `*`: the answers came twice. After `<` come the
 * senders of late answers, and after `!` the nodes that lost their power. No drawn wave reaches a node, so only what was seen can count.
 * `elect 12/34` has two groups. In `wins 354`, the first node is elected after a free talk with the others.
 * `until 5` cuts that node off until it sends, and the others keep their leader unless `unled` follows.
 */
export function playedScene(text: string, leader?: string): PlayedScene {
  const steps = text.split('; ').map((step): readonly [Drawn, Step] => {
    const [word, digits, outcome = 'ok', ...waves] = step.split(' ');
    const [nodes, seen] = [named(digits), { atMs: 0, outcome } as Step];
    if (word === 'kill' || word === 'power' || word === 'alone') return [{ kind: word, nodes }, seen];
    if (word === 'until')
      return [
        { kind: 'cut-off', nodes, until: nodes },
        { atMs: 0, outcome: 'ok', isLed: outcome === 'ok' },
      ];
    if (word === 'elect') return [{ kind: word, groups: (digits ?? '').split('/').map((group) => named(group)) }, seen];
    if (word === 'wins') {
      const [node = '', ...to] = nodes;
      return [
        { kind: 'turn', node, request: 'lead', waves: [{ to }] },
        { ...seen, waves: wavesOf(waves), hasTalked: true },
      ];
    }
    const turn = { kind: 'turn', node: nodes[0], request: word, waves: [{ to: [], twice: true }] };
    return [turn as Drawn, { ...seen, waves: wavesOf(waves) }];
  });
  const scene = { ...(leader !== undefined && { leader }), steps: steps.map(([drawn]) => drawn) };
  return { scene, key: 'r1', steps: steps.map(([, seen]) => seen), isViolated: false };
}

export function ruleSetting(text: string, hasLeader = false): RuleSetting {
  const system = sizes(text);
  return {
    quorums: new NamedQuorums(nodeNames(system), quorumFamily(system)),
    picks: wantedPicks(system),
    hasLeader,
    keepsData: true,
    failsPower: false,
  };
}

function wavesOf(words: readonly string[]): NonNullable<Step['waves']> {
  return words.map((word, place) => {
    const [, reached, heard = reached, late, failed] = /^(\d*)(?:\/(\d*))?(?:<(\d+))?(?:!(\d+))?/.exec(word) ?? [];
    return {
      trip: place - 1 - words.slice(0, place).findLastIndex((earlier) => !earlier.includes('+')),
      reached: named(reached),
      heard: named(heard),
      goesOn: word.includes('+'),
      ...(word.includes('*') && { copies: named(heard).length }),
      ...(late !== undefined && { lateFrom: named(late) }),
      ...(failed !== undefined && { failed: named(failed) }),
    };
  });
}

function named(digits = ''): readonly string[] {
  return Array.from(digits, (digit) => `n${digit}`);
}
