import { expect, test } from 'vitest';
import { fingerprintsOf, type Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import type { ExplainedFailure, FailingRun } from '../explain/explain-failure.ts';
import { densePlan, faultsOf, on } from '../explain/testing/model-laboratory.ts';
import { entriesFor, fingerprintToList } from './known-findings.ts';
import { knownStanding } from './known-standing.ts';
import type { CarriedTrigger, Suspect } from './suspect.ts';

const lost = (...after: readonly string[]): Violation => violationOfKind('lost write', 'data', after);
const knownAs = (...needs: readonly string[]): string => fingerprintToList(lost(), 'kv', needs);
const afterBoth = lost('power', 'restart', 'network');

/** `needs`: what an explanation shows (default: none can be made). `tested` gets the faults of each further test. */
type Truth = Readonly<{ needs?: readonly string[]; tested?: string[]; carried?: CarriedTrigger }>;

async function standingOf(
  violation: Violation,
  entry: string,
  { needs, tested, carried }: Truth = {},
): Promise<string> {
  const run = { plan: densePlan([on('power', 'n1'), on('pause', 'n2')]) } as FailingRun;
  const standing = await knownStanding(
    {
      violation,
      run,
      canExplain: true,
      explain: async () =>
        needs === undefined ? null : ({ isSettled: true, explained: { needs } } as ExplainedFailure),
      attempt: async () => null,
      carry: async () => (carried ? { trigger: carried } : null),
      alsoTest: async (plan) => void tested?.push(...faultsOf(plan).map(({ kind }) => kind)),
    },
    entriesFor(violation, 'kv', [entry]),
  );
  return standing.is;
}

test('a known crash covers no other crash, unless the entry is from an earlier release', async () => {
  const [abort, segfault] = [violationOfKind('abort', 'report'), violationOfKind('segfault', 'report')];
  expect(await standingOf(abort, fingerprintToList(abort, 'kv'))).toBe('known');
  expect(await standingOf(segfault, fingerprintToList(abort, 'kv'))).toBe('new');
  expect(await standingOf(segfault, fingerprintsOf(abort, 'kv').at(-1) ?? '')).toBe('known');
});

test('a lost write is new if the known trigger did not come before it', async () => {
  expect(await standingOf(lost('restart'), knownAs('power', 'restart'))).toBe('new');
  expect(await standingOf(lost(), knownAs('restart'))).toBe('new');
});

test.each([
  [['power'], ['power', 'restart', 'network'], 'known'],
  [['power'], ['restart'], 'new'],
  [['restart'], ['power', 'restart'], 'new'],
  [['network'], ['network', 'clock'], 'new'],
  [['network'], [], 'new'],
  [[], ['network'], 'new'],
  [[], [], 'known'],
])('if the known one needs %j, a lost write that needs %j is %s', async (known, needs, standing) => {
  expect(await standingOf(afterBoth, knownAs(...known), { needs })).toBe(standing);
});

test.each([
  [{ failed: 6, tries: 6 }, 'new'],
  [{ failed: 2, tries: 11 }, 'known'],
])('an entry that has failed in 2 of 16 tries makes a crash in %j %s', async (rate, is) => {
  const [violation, steps] = [violationOfKind('abort', 'report'), ['kill']];
  const explain: Suspect['explain'] = async () => ({ ease: { ...rate, steps } }) as unknown as ExplainedFailure;
  const entry = { fingerprint: 'f', sorts: null, eases: [{ failed: 2, tries: 16, steps }] };
  expect(await knownStanding({ violation, explain } as Suspect, [entry])).toMatchObject({ is });
  const carry: Suspect['carry'] = async () => ({ ease: { ...rate, steps } });
  const onRealNodes = { violation, explain: async () => null, carry } as unknown as Suspect;
  expect(await knownStanding(onRealNodes, [entry])).toMatchObject({ is });
});

test('a run with the known violation is made again without its trigger', async () => {
  const tested: string[] = [];
  await standingOf(afterBoth, knownAs('power'), { needs: ['power'], tested });
  expect(tested).toEqual(['pause']);
});

test('without an explanation, a lost write is known only if no other sort of fault came before it', async () => {
  expect(await standingOf(afterBoth, knownAs('power'))).toBe('undecided');
  expect(await standingOf(lost('network'), knownAs('no-fault'))).toBe('undecided');
  expect(await standingOf(lost('network'), knownAs('network'))).toBe('known');
});

test.each([
  [{ needs: ['power', 'restart'] }, 'known'],
  [{ needs: ['restart'] }, 'new'],
  [{ needs: [] }, 'new'],
  [{ doubt: 'it did not come back' }, 'undecided'],
])('on real nodes, a lost write for which the simulator shows %j is %s', async (carried, standing) => {
  const tested: string[] = [];
  expect(await standingOf(afterBoth, knownAs('power'), { carried, tested })).toBe(standing);
  expect(tested).toEqual(standing === 'new' ? [] : ['pause']);
});

test('the simulator is not asked about a violation that is decided without it', async () => {
  expect(await standingOf(lost('network'), knownAs('network'), { carried: { needs: [] } })).toBe('known');
});

/** The standing in a run with `--races` and a pause, and the plans of the further tests. */
async function withHolds(
  entry: string,
  explained?: object,
): Promise<Readonly<{ is: string; tested: readonly RunPlan[] }>> {
  const violation = lost('race', 'network');
  const tested: RunPlan[] = [];
  const { is } = await knownStanding(
    {
      violation,
      run: { plan: { ...densePlan([on('pause', 'n2')]), races: 'all' } } as FailingRun,
      canExplain: true,
      explain: async () => (explained ? ({ isSettled: true, explained } as ExplainedFailure) : null),
      attempt: async () => null,
      alsoTest: async (plan) => void tested.push(plan),
    },
    entriesFor(violation, 'kv', [knownAs(entry)]),
  );
  return { is, tested };
}

const inPut = { needs: ['race'], racing: ['example.com/kv.(*Store).put'] };

test.each([
  ['race.kv.Store.put', inPut, 'known'],
  ['race', inPut, 'known'],
  ['race.kv.Store.get', inPut, 'new'],
  ['network', { ...inPut, needs: ['race', 'network'] }, 'new'],
  ['no-fault', inPut, 'new'],
  ['network', { needs: ['network'] }, 'known'],
  ['race', { needs: ['network'] }, 'new'],
  ['network', undefined, 'undecided'],
  ['race.kv.Store.put', undefined, 'undecided'],
])('with holds and the known ending %s, a lost write with the explanation %j is %s', async (entry, explained, is) => {
  expect(await withHolds(entry, explained)).toMatchObject({ is });
});

test('a run with a known race is made again with holds only in other functions', async () => {
  const { tested } = await withHolds('race.kv.Store.put', inPut);
  expect(tested).toMatchObject([{ races: 'all', holds: { without: inPut.racing } }]);
});
