// The definition of hiding-store.py as a module, with one of the keys that declare a check, or with all of them.
import { DefiniteFailure } from '../../definitions/index.ts';

async function ask({ address, port }, method, path) {
  const answer = await fetch(`http://${address}:${port}${path}`, { method });
  const body = await answer.json();
  if (answer.status === 412) throw new DefiniteFailure('another value');
  if (!answer.ok) throw new Error(body);
  return { body, revision: answer.headers.get('revision') };
}

function openSession(at, hasRevision = false) {
  const session = {
    ...(hasRevision && { revision: undefined }),
    perform: async (f, value, key) => {
      const change = f === 'cas' ? `/${value[1]}/${value[0]}` : `/${value}`;
      const { body, revision } = await (f === 'read'
        ? ask(at, 'GET', `/kv/${key}`)
        : ask(at, 'PUT', `/kv/${key}${change}`));
      if (hasRevision) session.revision = Number(revision);
      return body;
    },
  };
  return session;
}

const operate = async (at) => (await ask(at, 'POST', '/operate')).body.done === true;
const register = (at) => openSession(at);

let isInForce = false;
const wipe = {
  needsContainers: false,
  inject: async (_, [victim]) => void (isInForce = await operate(victim)),
  probe: async () => ({ isInForce, evidence: 'the answer of the store' }),
  heal: async () => void (isInForce = false),
};

const turns = {
  next: (number) => ({ f: number % 2 === 0 ? 'write' : 'read', key: 'x', value: number % 2 === 0 ? number : null }),
  final: [{ f: 'read', key: 'x', value: null }],
  check: 'register',
};

const declared = {
  leader: {
    leader: async (at) => {
      const { role, term } = (await ask(at, 'GET', '/status')).body;
      return role === 'leader' && { term };
    },
  },
  digest: { digest: async (at) => (await ask(at, 'GET', '/dump')).body },
  localRead: { localRead: async (at, _, key) => (await ask(at, 'GET', `/local/${key}`)).body, agreeSeconds: 0.5 },
  workloads: { workloads: { register: (at) => openSession(at, true) } },
  actions: { actions: { wipe: operate } },
  members: { members: { remove: operate }, nodes: 3 },
  claims: { claims: 'log', needs: 'majority' },
  customFaults: { customFaults: { wipe } },
  customWorkloads: { customWorkloads: { turns }, workloads: { turns: register } },
};

export function definitionWith(key, command) {
  return {
    nodes: 2,
    process: ({ name, port, peers, data }) => `${command.before} ${name} ${port} ${peers.n1} ${data} ${command.after}`,
    ready: (at) => ask(at, 'GET', '/log/1000000'),
    workloads: { register },
    ...declared[key],
  };
}

function openOperations(at, workload, hasRevision) {
  const session = {
    ...(hasRevision && { revision: undefined }),
    perform: async (f, value, key, { id }) => {
      const path = `/op/${workload}/${f}/${key ?? ''}/${encodeURIComponent(JSON.stringify(value))}/${id}`;
      const { body, revision } = await ask(at, 'POST', path);
      if (hasRevision) session.revision = Number(revision);
      return body;
    },
  };
  return session;
}

/** `data`: the keys that are the same in YAML. */
export function definitionWithAll({ workload, hasKeys = true }, data, before) {
  const { leader, digest, localRead, actions, members, customFaults, customWorkloads } = declared;
  return {
    ...Object.assign({}, leader, digest, localRead, actions, members, customWorkloads, data),
    customFaults: { erase: customFaults.customFaults.wipe },
    process: ({ name, port, peers, data }, { bugs }) => `${before} ${name} ${port} ${peers.n1} ${data} ${bugs} none`,
    ready: (at) => ask(at, 'GET', '/log/1000000'),
    promises: () => 'serializable',
    workloads: {
      [workload]: (at) => openOperations(at, workload, hasKeys),
      turns: (at) => openOperations(at, 'register', true),
    },
  };
}
