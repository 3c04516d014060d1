import { expect, test } from 'vitest';
import { serviceLabel } from '../compose/external-containers.ts';
import { ClusterEvents } from './cluster-events.ts';
import { clusterLabel } from './labels.ts';
import { type ContainerRequest, requestOwn } from './own-requests.ts';

const name = 'ballotproof-7-abc';
/** The attributes in the events of each kind of container. */
const containers = {
  image: { [clusterLabel]: name, name: `${name}-db` },
  service: { [clusterLabel]: name, [serviceLabel]: 'db', name: 'shop-db-1' },
  attached: { [serviceLabel]: 'other-name', name: 'shop-db-1' },
  stranger: { [serviceLabel]: 'db', name: 'shop-db-1' },
};

/**
 * The troubles of `story`. Its words are events as Docker 20.10 sends them, with the signal after a colon. `>kill` is a request of this
 * process, and `!kill` one that the engine refuses.
 */
async function troublesOf(story: string, id: keyof typeof containers, forgetful: string[] = []): Promise<string> {
  const noted: string[] = [];
  const cluster = { name, nodes: ['db'], forgetful, attached: new Map([['db', 'attached']]) };
  using events = new ClusterEvents(cluster, ({ kind, part, signal, mayErase }) => {
    expect(part).toBe('db');
    noted.push([kind, signal, mayErase && 'erased'].filter(Boolean).join(':'));
  });
  for (const word of story.split(' ')) {
    const [Action = '', signal] = word.split(':');
    const send = async (): Promise<void> => {
      if (word.startsWith('!')) throw Object.assign(new Error('is not running'), { statusCode: 409 });
    };
    if (/^[>!]/.test(word)) await requestOwn({ id }, word.slice(1) as ContainerRequest['action'], [409], send);
    else
      events.take({
        Type: 'container',
        Action,
        Actor: { ID: id, Attributes: { ...containers[id], ...(signal && { signal }) } },
      });
  }
  return noted.join(' ');
}

test.each([
  ['"docker stop"', 'kill:15 die stop', 'signalled:15 stopped'],
  ['"docker stop" with SIGINT, which the node ignores', 'kill:2 kill:9 die stop', 'signalled:2 stopped:9 stopped'],
  ['"docker kill -s HUP"', 'kill:1', 'signalled:1'],
  ['"docker pause"', 'pause', 'paused'],
  ['"docker restart"', 'kill:3 die stop start restart', 'signalled:3 stopped restarted restarted'],
  ['"docker restart" of a node that we have killed', '>kill kill:9 die start restart', 'restarted'],
  ['"docker kill" after our kill', '>kill kill:9 die start kill:9 die', 'stopped:9'],
  ['"docker kill" after our stop', '>stop kill:15 die stop !kill start kill:9 die', 'stopped:9'],
  ['"docker stop" before our kill', 'kill:15 >kill kill:9 die stop', 'signalled:15 stopped'],
  ['"docker stop" during our pause', '>pause pause kill:15 die stop', 'signalled:15 stopped'],
  ['"docker pause" after our pause', '>pause pause pause', 'paused'],
  ['"docker pause" before our pause', 'pause !pause', 'paused'],
  ['a crash, and a restart by the engine', 'start die start die', ''],
  ['our signals, whose events come late', '>kill >kill >pause kill:19 kill:9 die start pause', ''],
  ['our stop that ends with a kill', '>stop kill:2 kill:9 die stop start', ''],
])('%s gives the right troubles for each kind of node', async (_what, story, troubles) => {
  for (const id of ['image', 'service', 'attached'] as const) expect(await troublesOf(story, id)).toBe(troubles);
  expect(await troublesOf(story, 'stranger')).toBe('');
});

test('only a start after a signal from outside may erase the state of a node', async () => {
  const story = '>kill kill:9 die start kill:9 die start';
  expect(await troublesOf(story, 'image', ['db'])).toBe('stopped:9 restarted:erased');
});

test('a request of an earlier run excuses nothing', async () => {
  await troublesOf('>kill', 'attached');
  expect(await troublesOf('kill:9', 'attached')).toBe('stopped:9');
});
