import { describe, expect, test } from 'vitest';
import { needsOf, parseFaultSpecs, partsOf } from './fault-spec.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('the list of faults on the command line', () => {
  test('contains kinds, shapes and targets', () => {
    expect(parseFaultSpecs('partition, kill@majority,pause@n2,partition:isolate@leader', nodes)).toMatchObject([
      { text: 'partition', kind: 'partition', variants: null, target: null },
      { text: 'kill@majority', kind: 'kill', variants: null, target: { kind: 'word', word: 'majority' } },
      { text: 'pause@n2', kind: 'pause', variants: null, target: { kind: 'node', node: 'n2' } },
      {
        text: 'partition:isolate@leader',
        kind: 'partition',
        variants: ['isolate'],
        target: { kind: 'word', word: 'leader' },
      },
    ]);
  });

  test('may be "none"', () => {
    expect(parseFaultSpecs('none', nodes)).toEqual([]);
  });

  test('expands "one-way" to both directions', () => {
    expect(parseFaultSpecs('partition:one-way', nodes)[0]?.variants).toEqual(['deaf', 'mute']);
  });

  test('has an optional variant for clock faults', () => {
    expect(parseFaultSpecs('clock,clock:rate@leader', nodes)).toMatchObject([
      { text: 'clock', kind: 'clock', variants: null, target: null },
      { text: 'clock:rate@leader', kind: 'clock', variants: ['rate'], target: { kind: 'word', word: 'leader' } },
    ]);
  });

  test.each([
    ['partion', 'unknown kind of fault "partion"; did you mean "partition"?'],
    ['kill,', 'unknown kind of fault ""'],
    ['quorum-change@n1', '"quorum-change@n1": the quorums change on all nodes; leave out "@n1"'],
    ['pause:fast', '"pause:fast": pause has no variants'],
    ['kill,none', 'unknown kind of fault "none"'],
    ['partition:brigde', 'unknown partition fault "brigde"; did you mean "bridge"?'],
    ['partition:constructor', 'unknown partition fault "constructor"'],
    ['kill@leeder', 'unknown target "leeder"; did you mean "leader"?'],
    ['kill@n6', 'unknown target "n6"; did you mean "n1"?'],
    ['pause:bridge', '"pause:bridge": pause has no variants'],
    ['restart:roling', 'unknown restart fault "roling"; did you mean "rolling"?'],
    ['link:los', 'unknown link fault "los"; did you mean "loss"?'],
    ['link=20', 'only link:loss, link:duplicate, link:reorder take a rate, such as link:loss=20'],
    ['link:flap=20', 'only link:loss, link:duplicate, link:reorder take a rate'],
    ['link:loss=100', 'the rate is a percentage from 0.1 to 99, such as link:loss=20'],
    ['link:loss=0', 'the rate is a percentage from 0.1 to 99'],
    ['link:loss=', 'the rate is a percentage'],
    ['link:loss=20ms', 'the rate is a percentage'],
    ['link:duplicate=101', 'from 0.1 to 100'],
    ['kill=20', 'only link takes =PERCENT'],
    ['kill@n1>n2', 'only partition, link and connection can hit a single link'],
    ['link@n1>n7', 'unknown node "n7"'],
    ['kill@zone:a', 'the run has no zones; name them with --zones'],
    ['overlap', 'unknown kind of fault "overlap"'],
    ['kill+pause', 'kill and pause cannot hit the same node; name different nodes for them, such as kill@n1+pause@n2'],
    ['quorum+kill', 'quorum faults and quorum changes cannot be combined with other faults'],
    ['clock:bumb', 'unknown clock fault "bumb"; did you mean "bump"?'],
    ['partition:ring@leader', 'takes no target; leave out "@leader"'],
    ['quorum:tight', 'unknown quorum fault "tight"; did you mean'],
    ['quorum:crash@n2', 'a quorum fault chooses its own targets; leave out "@n2"'],
    ['kill@one@two', 'not of the form KIND[:VARIANT][@TARGET]'],
  ])('is rejected with a one-line error: %s', (text, message) => {
    expect(() => parseFaultSpecs(text, nodes)).toThrow(message);
    expect(() => parseFaultSpecs(text, nodes)).toThrow(expect.objectContaining({ code: 'USAGE' }));
    expect(() => parseFaultSpecs(text, nodes)).toThrow(/^[^\n]*$/);
  });

  test('is rejected if the cluster is too small for a shape', () => {
    expect(() => parseFaultSpecs('partition:ring', ['n1', 'n2', 'n3'])).toThrow(
      'needs at least 4 nodes, but there are 3',
    );
  });
});

test('faults joined by + overlap', () => {
  expect(parseFaultSpecs('clock:back+partition:isolate@leader,kill@n1+pause@n2', nodes)).toMatchObject([
    { kind: 'overlap', parts: [{ kind: 'clock' }, { kind: 'partition', variants: ['isolate'] }] },
    { kind: 'overlap', parts: [{ kind: 'kill' }, { kind: 'pause' }] },
  ]);
});

test('faults can hit one zone, any zone, or one link', () => {
  const zones = [
    { name: 'eu', nodes: ['n1', 'n2'] },
    { name: 'us', nodes: ['n3', 'n4', 'n5'] },
  ];
  expect(parseFaultSpecs('kill@zone:us,pause@zone,link:delay@n1>n2', nodes, { zones })).toMatchObject([
    { kind: 'kill', target: { kind: 'zone', among: [{ name: 'us' }] } },
    { kind: 'pause', target: { kind: 'zone', among: zones } },
    { kind: 'link', variants: ['delay'], target: { kind: 'link', links: { n2: ['n1'] } } },
  ]);
  expect(() => parseFaultSpecs('kill@zone:uk', nodes, { zones })).toThrow('unknown zone "uk"; did you mean');
});

test('a custom fault from a definition is accepted by name, and is unknown without the definition', () => {
  expect(parseFaultSpecs('replace@n2,kill', ['n1', 'n2'], { customFaults: ['replace'] })).toMatchObject([
    { kind: 'own', name: 'replace', target: { kind: 'node', node: 'n2' } },
    { kind: 'kill' },
  ]);
  expect(() => parseFaultSpecs('replace', ['n1', 'n2'])).toThrow('unknown kind of fault "replace"');
  expect(() => parseFaultSpecs('replace:now', ['n1'], { customFaults: ['replace'] })).toThrow(
    'replace has no variants',
  );
  expect(() => parseFaultSpecs('own', ['n1'])).toThrow('unknown kind of fault "own"');
});

test('only "quorum-change" names the fault that stored files call quorums', () => {
  expect(parseFaultSpecs('quorum-change', nodes)).toMatchObject([{ kind: 'quorums' }]);
  expect(() => parseFaultSpecs('quorums', nodes)).toThrow('"quorums"');
});

test('a fault needs the capabilities of its kind, and a leader only if that is its target', () => {
  const names = { customFaults: ['kill@leader', 'kill@sentinel'], zones: [{ name: 'leader', nodes: ['n1'] }] };
  const specs = parseFaultSpecs('power@leader,pause@zone:leader,kill@leader,kill@sentinel:leader', nodes, names);
  expect(specs.flatMap(partsOf).map(needsOf)).toEqual([
    ['disks', 'data', 'leader'],
    [],
    ['shell'],
    ['shell', 'leader'],
  ]);
});
