import { defineSystem } from 'ballotproof/system';

/** The body of the answer. A key that does not exist has an empty one. */
async function request({ address, port = 8080 }, method, key, body) {
  const response = await fetch(`http://${address}:${port}/kv/${key}`, { method, body });
  if (response.ok || response.status === 404) return response.text();
  throw new Error(await response.text());
}

export default defineSystem({
  nodes: 3,
  dockerfile: './my-kv',
  command: ({ name, all }) => `exec python3 /server.py ${name} 8080 ${all[0]}:8080`,
  process: ({ name, port, peers, all, data }) =>
    `exec python3 my-kv/server.py ${name} ${port} ${peers[all[0]] ?? `127.0.0.1:${port}`} '${data}'`,
  ready: (at) => request(at, 'GET', 'ready').then(() => true),
  without: ['cas'],
  workloads: {
    register: (at) => ({
      async perform(f, value, key) {
        if (f === 'write') return request(at, 'PUT', key, String(value));
        return JSON.parse((await request(at, 'GET', key)) || 'null');
      },
    }),
    set: (at) => ({
      async perform(f, value) {
        if (f === 'add') return request(at, 'POST', 'set', `${value},`);
        return (await request(at, 'GET', 'set')).split(',').slice(0, -1).map(Number);
      },
    }),
  },
});
