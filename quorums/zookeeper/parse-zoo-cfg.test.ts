import fc from 'fast-check';
import { expect, test } from 'vitest';
import { simplestForm } from '../systems/groups.ts';
import { parseQuorumSystem } from '../systems/parse-quorum-system.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { systemJson } from '../systems/system-json.ts';
import { systemText } from '../systems/system-text.ts';
import { randomGroups } from '../testing/random-systems.ts';
import { movedServers } from './moved-servers.ts';
import { looksLikeZooCfg, parseZooCfg } from './parse-zoo-cfg.ts';
import { zooKeeperSetting } from './zookeeper-setting.ts';

const three = 'server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n';
const read = (text: string): QuorumSystem => parseZooCfg(text, () => `${three}version=1`).system;

test.each([
  ['tickTime=2000', 'N=3 L=2 R=2'],
  ['server.7=d:1:2', 'weights 1,1,1,1 of n1,n2,n3,n7 L=3 R=3'],
  ['group.7=3:1:2:\nweight.9=4', 'N=3 L=2 R=2'],
  ['# weight.2=5\\\r\n  group.1 : 1:\\\r\n   2 : 3 \r\n!x\rweight.1=7\nweight\\u002e1\t2 ', 'weights 2,1,1 L=3 R=3'],
  ['server.10=[::1]:1:2|d:1:2:OBSERVER;[::]:3', 'majority of n1,n2,n3 observer n10'],
  ['group.2=2\ngroup.1=3:1\nweight.2=0', 'groups n3,n1/n2*0'],
])('three servers and %j are %s', (lines, text) => {
  expect(systemText(read(three + lines))).toBe(text);
});

test.each([
  ['weight.1=2', /^line 1, server.1: it is in no group; .* group.1=1:2:3$/],
  ['group.1=1:2\ngroup.2=2:3', 'line 5, group.2: server 2 is already in group.1'],
  ['group.1=1:2:3:4', 'there is no server.4'],
  ['group.1=1,2,3', 'not "1,2,3"'],
  ['group.1=1:2:3 # all', 'give the comment its own line'],
  ['group.1=1:2:3\nweight.1=-1', 'a weight must be a whole number'],
  ['group.1=1:2:3\nweight.1=0\nweight.2=0\nweight.3=0', 'all weights are 0'],
  ['server.4=d:1:2:observer\ngroup.1=1:2:3:4', 'the observer 4, which has no weight'],
  ['server.4=d:1:2:observer\ngroup.1=1:2:3:4\nweight.4=3', 'there is no quorum'],
  ['server.4=d:2888', 'is no address'],
  ['oraclePath=/oracle', 'no quorum system'],
  ['dynamicConfigFile=more', 'move it to that file'],
])('three servers and %j are refused', (lines, message) => {
  expect(() => read(three + lines)).toThrow(message);
});

const words = three.trim().replaceAll('\n', ';2181 ');

test.each([
  ['dataDir=data\nclientPort=2181', 'N=1 L=1 R=1'],
  [`ZOO_MY_ID=1\nZOO_SERVERS=${words}`, 'N=3 L=2 R=2'],
  [`export ZOO_SERVERS="${words} \\\n  server.4=d:1:2" # all`, 'N=4 L=3 R=3'],
  [`a:\n  - 'ZOO_SERVERS=${words}'\nb:\n  ZOO_SERVERS: ${words}`, 'N=3 L=2 R=2'],
  [`ZOO_SERVERS=${words}\nZOO_CFG_EXTRA=group.1=1:2:3 weight.1=2`, 'weights 2,1,1 L=3 R=3'],
])('%j is a zoo.cfg with %s', (text, quorums) => {
  expect([looksLikeZooCfg(text), systemText(read(text))]).toEqual([true, quorums]);
});

test.each([
  ['dataDir=data\nstandaloneEnabled=false', 'no server votes'],
  ['ZOO_SERVERS=', 'line 1, ZOO_SERVERS: "" is no line'],
  ['\nZOO_SERVERS=a:2888:3888,b:2888:3888', 'line 2, ZOO_SERVERS: "a:2888:3888,b:2888:3888" is no line'],
  ['\nZOO_SERVERS=server.1=a:2888', 'line 2, server.1: "a:2888" is no address'],
  [`ZOO_SERVERS: ${words}\n  server.4=d:1:2`, 'server.4 is not in the line of ZOO_SERVERS'],
  [`ZOO_SERVERS=${words}\nZOO_SERVERS=server.1=a:1:2`, 'it has another value further down'],
])('%j is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('other properties are no zoo.cfg', () => {
  expect(looksLikeZooCfg('broker.id=1\nlog.dirs=/data\n# ZOO_SERVERS=server.1=a:1:2')).toBe(false);
});

test.each([
  ['a:1:2', 'b:1:2', true],
  ['[::1]:1:2', '[::2]:1:2', true],
  ['a:1:2;b:3', 'b:1:2;b:3', true],
  ['a:1:2', 'A:3:4;2181', false],
  ['a:1:2', 'b:1:2|a:1:2', false],
  ['a:1:2', '0.0.0.0:1:2', false],
  ['[::]:1:2', 'a:1:2', false],
  ['a:1:2:observer', 'b:1:2:observer', false],
])('a server that was %s and is %s has moved: %s', (before, after, hasMoved) => {
  const entries = (address: string): Map<string, string> => new Map([['server.1', address]]);
  expect(movedServers(entries(before), entries(after)).length).toBe(Number(hasMoved));
});

test('an error in a dynamic file names that file', () => {
  expect(() => read('dynamicConfigFile=more')).toThrow('dynamicConfigFile more: line 4, version: ');
});

test('groups come back from their JSON and from their lines', () => {
  fc.assert(
    fc.property(randomGroups(), (system) => {
      expect(parseQuorumSystem(systemJson(system))).toEqual(system);
      const { servers = [], lines = [] } = zooKeeperSetting(system) ?? {};
      const listed = servers.map(({ id, isObserver }) => `server.${id}=a:1:2${isObserver ? ':observer' : ''}`);
      expect(systemText(read(['standaloneEnabled=false', ...listed, ...lines].join('\n')))).toBe(
        systemText(simplestForm(system)),
      );
    }),
  );
});

test('too many servers are refused before their addresses are read', () => {
  const text = Array.from({ length: 32 }, (_, index) => `server.${index + 1}=?`).join('\n');
  expect(() => parseZooCfg(text, () => '')).toThrow('there are 32 nodes; the maximum is 31');
});

test('a server behind a no-break space is not dropped', () => {
  const text = 'server.1=a:1:2\nserver.2=b:1:2\n\u00a0server.3=c:1:2\n';
  expect(() => parseZooCfg(text, () => '')).toThrow(/^line 3, .*unusual space/);
});
