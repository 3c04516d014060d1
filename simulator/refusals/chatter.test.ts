import { expect, test } from 'vitest';
import { SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { Chatter } from './chatter.ts';

// A real loop needs more than a million calls for this, which takes a minute.
test('a loop between nodes is slowed, and cut if it goes on', { tags: ['simulator'] }, () => {
  const nodes = ['n1', 'n2', 'n3'].map((name) => ({ name, isNode: true })) as unknown as [Host, Host, Host];
  const [one, other] = nodes;
  const route = { extraNs: 0, isCut: false, cut: () => void (route.isCut = true) };
  const world = {
    nodes,
    agenda: { nowNs: SECOND },
    beganNs: 0,
    historyNs: SECOND,
    network: { route: () => route },
    threadStacks: { look: () => undefined },
  };
  const thread = { world, host: one } as unknown as Thread;
  const chatter = new Chatter(nodes.length);
  const talk = (): void => {
    for (let calls = 0; calls < 700_000; calls++) {
      chatter.noteCall(thread, false);
      chatter.notePacket(one, other, 10);
      chatter.notePacket(other, one, 10);
    }
  };
  chatter.beginServing(0);
  talk();
  expect([chatter.loop?.nodes, route.extraNs > 0, route.isCut]).toEqual([['n1', 'n2'], true, false]);
  talk();
  expect([chatter.loop?.isCut, route.isCut]).toEqual([true, true]);
});
