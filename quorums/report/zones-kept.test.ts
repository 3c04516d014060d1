import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { type CardinalitySystem, majority, nodeNames, parseZoneList, type QuorumSystem } from '#quorums';
import { checkReport } from './check-report.ts';
import { checkText } from './check-text.ts';
import { usualCircumstances } from './circumstances.ts';
import { settingsList } from './settings-list.ts';
import { zonesKept } from './zones-kept.ts';
import { lostText } from './zones-text.ts';

const candidate: CardinalitySystem = { kind: 'cardinality', nodes: 7, phase1: 5, classic: 3, fast: 5 };
const zones = parseZoneList('3,2,2', nodeNames(candidate));
const today: CardinalitySystem = { kind: 'cardinality', nodes: 7, phase1: 4, classic: 4, fast: null };

describe('the loss of a zone', () => {
  test('is compared with the current quorums, and the nearest setting that loses nothing is suggested', () => {
    expect(zonesKept(candidate, { ...usualCircumstances, zones, today })).toMatchObject({
      zones: [{ name: 'z1', stops: ['fast', 'leaderChange', 'collisionRecovery'] }, { stops: [] }, { stops: [] }],
      today: { text: 'N=7 L=4 R=4', isAssumed: false },
      lost: [{ path: 'leaderChange', zone: 'z1' }],
      keeping: { text: 'N=7 L=4 R=4 F=6', stops: ['z1', 'z2', 'z3'].map((zone) => ({ path: 'fast', zone })) },
    });
  });

  test('is compared with majorities if the current quorums are not given', () => {
    const kept = zonesKept({ ...candidate, phase1: 4, classic: 4, fast: 6 }, { ...usualCircumstances, zones });
    expect(kept).toMatchObject({ today: { isAssumed: true }, lost: [], keeping: null });
  });

  test('is reported first if it stops a path that currently survives it', () => {
    const report = checkReport(candidate, { ...usualCircumstances, zones, today });
    const [answer, writes, warning] = unwrapped(checkText(candidate, report, { toBreak: '', toRun: '' })).split('\n');
    expect(answer).toBe('SAFE: N=7 L=5 R=3 F=5');
    expect(writes).toBe('With the new quorums, writes survive fewer crashes: 2 instead of 3.');
    expect(warning).toBe(
      'Before you change: the loss of z1 stops writes and the leader change. With the current quorums (N=7 L=4 R=4), this keeps working.',
    );
  });

  test('can stop writes in a new fast round, although every path of today keeps its quorums', () => {
    const circumstances = { ...usualCircumstances, zones, today: { ...candidate, fast: null } };
    const kept = zonesKept(candidate, circumstances);
    expect(kept).toMatchObject({ lost: [], lostWrites: [{ zone: 'z1', isRevisionEnough: false }] });
    expect(lostText(kept)).toContain('the loss of the largest zone (z1) stops writes, which');
    expect(lostText(zonesKept({ ...candidate, fast: 6 }, circumstances))).toContain(
      'stops writes without revised recovery',
    );
    expect(
      lostText(zonesKept(candidate, { ...circumstances, protocol: { hasLeader: false, needs: 'both' } })),
    ).toBeNull();
  });

  test('decides which setting is recommended', () => {
    const asked = { nodes: 7, hasFastRounds: true, prefer: 'fast-latency', all: false } as const;
    const best = (zoned: typeof usualCircumstances) => settingsList(asked, zoned).settings[0]?.text;
    expect(best(usualCircumstances)).toBe('N=7 L=5 R=3 F=5');
    expect(best({ ...usualCircumstances, zones })).toBe('N=7 L=4 R=4 F=6');
  });

  test.each([
    ['a=n1,n2;b=n3,n4;c=n5', 3, ['n2', 'n4']],
    ['a=n4,n5,n6,n7;b=n1,n2,n3', 4, ['n2', 'n3', 'n7']],
    ['a=n1,n2;b=n3,n4;c=n5', 4, undefined],
  ])('in the zones %s, may be kept by %i other members', (text, nodes, removed) => {
    const members = (count: number): QuorumSystem => ({ kind: 'cardinality', ...majority(count), fast: null });
    const old = members(text.split(/[,;]/).length);
    const kept = zonesKept(members(nodes), {
      ...usualCircumstances,
      zones: parseZoneList(text, nodeNames(old)),
      today: old,
    });
    expect([lostText(kept) === null, kept?.otherRemoval?.removed]).toEqual([false, removed]);
  });

  test('is analyzed only if the system has zones or they are specified', () => {
    expect(zonesKept(candidate, usualCircumstances)).toBeNull();
  });
});
