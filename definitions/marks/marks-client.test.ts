import { describe, expect, test } from 'vitest';
import { answer, insert, type Model, modelRun, type Row, type Store } from './testing/model-run.ts';

type Get = Model['get'];

const byId: Get = ({ rows }, { pathname }) => {
  const row = rows.findLast(({ id }) => pathname === `/notes/${id}`);
  return row === undefined ? answer(404) : answer(200, row);
};
const list =
  (shown: (rows: Row[], query: (name: string) => number) => unknown): Get =>
  ({ rows }, { pathname, searchParams }) =>
    pathname === '/notes'
      ? answer(
          200,
          shown(rows, (name) => Number(searchParams.get(name))),
        )
      : answer(404);
const among =
  (visible: (store: Store) => Row[], get: Get): Get =>
  (store, url) =>
    get({ ...store, rows: visible(store) }, url);
const all = list((rows) => rows);
const pageOf = (rows: Row[], number: number): Row[] => rows.slice(10 * number, 10 * number + 10);
const late = among(({ rows, nowMs }) => rows.filter(({ atMs }) => atMs < nowMs - 700), byId);

const loseTail = (store: Store): void => void store.rows.splice(-3);
const reuseIds = (store: Store): void =>
  void Object.assign(store, { rows: store.rows.slice(0, -3), lastId: store.lastId - 3 });
const empty = (store: Store): void => void Object.assign(store, { rows: [], lastId: 0 });

describe.each(
  Object.entries<Model>({
    'an id in the response': { get: byId },
    'a Location with a wrong host': {
      get: byId,
      post: (store, { body }) => answer(303, '', { location: `https://example.org/notes/${insert(store, body).id}` }),
    },
    'a pasted read of another id': { get: byId, read: 'curl localhost/notes/7' },
    'status 200 for a missing id': { get: (store, url) => ({ ...byId(store, url), status: 200 }) },
    'a search that repeats its words': {
      get: ({ rows }, { searchParams }) => {
        const words = searchParams.get('q') ?? 'nothing';
        return answer(200, { words, hits: rows.filter(({ text }) => text.includes(words)) });
      },
    },
    'a key in the path': {
      write: 'curl -X PUT localhost/kv/colour -d red',
      post: (store, { target, body }) => answer(200, insert(store, `${target} ${body}`).id > 0),
      get: ({ rows }, { pathname }) => {
        const row = rows.findLast(({ text }) => text.startsWith(`${pathname} `));
        return row === undefined ? answer(404) : answer(200, row.text.split(' ')[1]);
      },
    },
    'a whole list': { get: all },
    'the newest 10': { get: list((rows) => rows.slice(-10).toReversed()) },
    'a cap that is reached after the fault': { get: list((rows) => rows.slice(-45)) },
    'pages with links': {
      get: list((rows, query) => ({
        items: pageOf(rows, query('p')),
        next: pageOf(rows, query('p') + 1).length > 0 ? `/notes?p=${query('p') + 1}` : null,
      })),
    },
    'pages from 0 without links': { get: list((rows, query) => pageOf(rows, query('page'))) },
    'offsets, with the newest first': {
      get: list((rows, query) => rows.toReversed().slice(query('offset')).slice(0, 10)),
    },
    'a form that redirects to its list': {
      get: all,
      post: (store, { body }) => answer(302, insert(store, body).id > 0, { location: '/notes' }),
    },
    'writes that show within agreeSeconds': { get: late, times: { agreeSeconds: 1 } },
  }),
)('an application with %s', (_name, model) => {
  test('is valid if it keeps its data', async () => {
    expect(await modelRun(model)).toMatchObject({ kind: 'valid' });
  });

  test.each([loseTail, reuseIds])('is convicted of its last writes after %o', async (fault) => {
    expect(await modelRun({ ...model, fault })).toMatchObject({
      anomaly: '3 acknowledged writes of POST /notes are gone.',
    });
  });

  test('is convicted of an emptied store', async () => {
    expect(await modelRun({ ...model, fault: empty })).toMatchObject({ kind: 'invalid' });
  });
});

describe.each(Object.entries({ 'by id': byId, 'as a list': all }))(
  'marks that are read %s are not lost',
  (_name, get) => {
    test.each([
      answer(401),
      answer(404),
      answer(429),
      answer(503),
      answer(200, '<form>Log in</form>'),
      answer(200, []),
      answer(302, '', { location: '/login' }),
    ])('if each read after the fault gets %j', async (odd) => {
      const verdict = await modelRun({ get: (store, url) => (store.phase === 'before' ? get(store, url) : odd) });
      expect(verdict).toMatchObject({ kind: 'unknown' });
    });

    test.each(
      Object.entries<(store: Store) => Row[]>({
        'the newest 33 are kept, which end at the fault': ({ rows }) => rows.slice(-33),
        'they expire at the age of the fault': ({ rows, nowMs }) => rows.filter(({ atMs }) => atMs > nowMs - 4500),
        'old ones are removed in batches': ({ rows }) => rows.slice(rows.length > 50 ? 20 : 0),
        'only the first 20 show': ({ rows }) => rows.slice(0, 20),
        'a cache lasts for 5 s': ({ rows, nowMs }) => rows.filter(({ atMs }) => atMs < nowMs - (nowMs % 5000)),
        'a queue delivers one much later': ({ rows, nowMs }) =>
          rows.filter(({ id, atMs }) => atMs < nowMs - (id === 35 ? 300_000 : 300)),
        'some are away during the fault': ({ rows, phase }) => rows.slice(phase === 'during' ? -2 : -20),
      }),
    )('if %s', async (_why, visible) => {
      expect((await modelRun({ get: among(visible, get) })).kind).not.toBe('invalid');
    });

    test.each([
      [(id: number) => answer(200, { result: id }), answer(200, { result: false })],
      [(id: number) => answer(200, { id, status: 'saved' }), answer(200, { id: 0, status: 'failed' })],
      [(id: number) => answer(200, id), answer(200, 'no database')],
      [(id: number) => answer(302, '', { location: `/notes/${id}` }), answer(302, '', { location: '/login' })],
    ])('if an error only looks like a success (%#)', async (success, error) => {
      const post: Model['post'] = (store, { body }) =>
        store.phase === 'during' ? error : success(insert(store, body).id);
      expect(await modelRun({ get, post })).toMatchObject({ kind: 'valid' });
    });
  },
);

describe.each(Object.entries({ 'by id': byId, 'as a list': all }))(
  'marks of a queue that are read %s',
  (_name, get) => {
    /** From the fault on, each row is away for the time that `awayMs` gives it. */
    const queued = (awayMs: (row: Row, lastId: number) => number, more: Partial<Model> = {}): Model => {
      let crash = { atMs: Number.POSITIVE_INFINITY, lastId: 0 };
      const isAway = (row: Row, nowMs: number): boolean =>
        nowMs >= crash.atMs && nowMs < crash.atMs + awayMs(row, crash.lastId);
      return {
        ...more,
        get: among(({ rows, nowMs }) => rows.filter((row) => !isAway(row, nowMs)), get),
        fault: ({ nowMs, lastId }) => void (crash = { atMs: nowMs, lastId }),
      };
    };
    const lastThree = (ms: number) => (row: Row, lastId: number) => (row.id <= lastId && row.id > lastId - 3 ? ms : 0);

    test.each([30_000, 60_000, 90_000])('are found if they come again after %i ms', async (ms) => {
      expect(await modelRun(queued(lastThree(ms)))).toMatchObject({ kind: 'valid' });
    });

    test.each([{ startSeconds: 200 }, { recoverySeconds: 230 }])('get more time with %j', async (times) => {
      expect(await modelRun(queued(lastThree(220_000), { times }))).toMatchObject({ kind: 'valid' });
    });

    test('are found if one comes each minute', async () => {
      const drains = (row: Row, lastId: number): number => (row.id <= lastId ? 60_000 * (row.id - lastId + 4) : 0);
      expect(await modelRun(queued(drains))).toMatchObject({ kind: 'valid' });
    });

    test('are found if the queue stands still for a minute', async () => {
      const blocks = (row: Row, lastId: number): number => (row.id > lastId ? 60_000 : 0);
      expect(await modelRun(queued(blocks))).toMatchObject({ kind: 'valid' });
    });

    test('are lost if only some come again', async () => {
      const losesOne = (row: Row, lastId: number): number =>
        row.id === lastId ? Number.POSITIVE_INFINITY : lastThree(30_000)(row, lastId);
      expect(await modelRun(queued(losesOne))).toMatchObject({
        anomaly: '1 acknowledged write of POST /notes is gone.',
      });
    });

    test('are not lost if the login ends during the wait', async () => {
      const model = queued(lastThree(60_000));
      const odd = answer(200, '<form>Log in</form>');
      const verdict = await modelRun({
        ...model,
        get: (store, url) => (store.nowMs > 50_000 ? odd : model.get(store, url)),
      });
      expect(verdict).toMatchObject({ kind: 'unknown' });
    });

    test.each([
      [{}, 90, 130],
      [{ agreeSeconds: 1 }, 8, 30],
    ])('are lost with %j after a wait of %i to %i s', async (times, min, max) => {
      const { waitedMs = 0 } = await modelRun({ get, fault: loseTail, times });
      expect(waitedMs).toSatisfy((ms: number) => ms >= min * 1000 && ms <= max * 1000);
    });
  },
);

test.each([byId, all, list((rows) => rows.slice(-10))])(
  'a run that misses no mark waits for no queue (%#)',
  async (get) => {
    let lastMs = 0;
    await modelRun({
      get: (store, url) => {
        lastMs = store.nowMs;
        return get(store, url);
      },
    });
    expect(lastMs).toBeLessThan(15_000);
  },
);

test('a late mark whose place has left a capped list is not lost', async () => {
  const newest = list((rows) => rows.slice(-10));
  const get = among(({ rows, nowMs }) => rows.filter(({ id, atMs }) => id !== 35 || nowMs > atMs + 30_000), newest);
  expect(await modelRun({ get })).toMatchObject({ kind: 'unknown', reasonId: 'unreadWrites' });
});

test('a page that is the same after an error acknowledges nothing', async () => {
  const post: Model['post'] = (store, { body }) => {
    if (store.phase !== 'during') insert(store, body);
    return answer(302, '', { location: '/notes' });
  };
  expect(await modelRun({ get: all, post })).toMatchObject({ kind: 'valid' });
});

test.each([200, 404, 502])('the proof waits for an application that answers %i while it starts', async (status) => {
  const post: Model['post'] = (store, { body }) =>
    store.nowMs < 10_000 ? answer(status, '<p>Starting</p>') : answer(201, insert(store, body));
  expect(await modelRun({ get: byId, post })).toMatchObject({ kind: 'valid' });
});

test('a list that never shows the writes around a fault has not passed', async () => {
  expect(await modelRun({ get: list((rows) => rows.slice(0, 20)) })).toMatchObject({ kind: 'unknown' });
  const newest = list((rows) => rows.slice(-10));
  const get = among(({ rows }) => (rows.length > 30 && rows.length < 60 ? [] : rows), newest);
  expect(await modelRun({ get })).toMatchObject({ code: 'saw-nothing' });
});

describe('an application that acknowledges writes after a fault, but stores none', () => {
  const post: Model['post'] = (store, { body }) =>
    store.phase === 'during'
      ? answer(503)
      : answer(202, { id: store.phase === 'before' ? insert(store, body).id : ++store.lastId });

  test.each([byId, all, list((rows) => rows.slice(-10))])('does not pass (%#)', async (get) => {
    expect(await modelRun({ get, post })).toMatchObject({ kind: 'unknown', code: 'complains' });
  });

  test('is convicted after agreeSeconds, unless its older marks do not show either', async () => {
    expect(await modelRun({ get: byId, post, times: { agreeSeconds: 1 } })).toMatchObject({ kind: 'invalid' });
    const get = among(({ rows, phase }) => (phase === 'before' ? rows : []), byId);
    expect(await modelRun({ get, post, times: { agreeSeconds: 1 } })).toMatchObject({ kind: 'unknown' });
  });
});

test('a capped list in no order of time has no gaps', async () => {
  const get = list((rows) =>
    rows.toSorted((one, other) => ((one.id * 37) % 101) - ((other.id * 37) % 101)).slice(0, 10),
  );
  expect((await modelRun({ get })).kind).not.toBe('invalid');
});

test('the proof finds the fields that have to be unique, and leaves a fixed choice alone', async () => {
  const write = `curl localhost/notes --json '{"user":{"bio":"a b","nick":"ann","mail":"a@b.org","plan":"free"}}'`;
  const post: Model['post'] = (store, { body }) => {
    const { nick, mail, plan } = JSON.parse(body ?? '').user;
    const isTaken = store.rows.some(({ text }) => text.includes(`"${nick}"`) || text.includes(`"${mail}"`));
    return isTaken || plan !== 'free' || !/^\w+@b\.org$/.test(mail) ? answer(422) : answer(201, insert(store, body));
  };
  expect(await modelRun({ write, post, get: byId })).toMatchObject({ kind: 'valid' });
});

test.each<readonly [Model, RegExp]>([
  [{ get: list((rows) => rows.at(-1)) }, /each write replaces the one before/],
  [{ get: () => answer(404) }, /no read shows .* --read/],
  [{ get: (_store, url) => answer(200, `Nothing at ${url.href}`) }, /no read shows/],
  [{ get: byId, read: 'curl localhost/other/place' }, /GET \/other\/place was answered with 404.*Correct "read"/],
  [{ get: all, post: () => answer(200, '<form>Log in</form>') }, /no read shows .*Log in/],
  [{ get: all, post: () => answer(401) }, /401.*a login that the stack creates itself/],
])('the proof refuses marks that do not come back together (%#)', async (model, message) => {
  await expect(modelRun(model)).rejects.toThrow(message);
});
