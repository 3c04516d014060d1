import { defineSystem, watchSession } from 'ballotproof/system';

async function* changesIn({ body }) {
  let rest = '';
  for await (const text of body.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + text).split('\n');
    rest = lines.pop();
    yield* lines.map((line) => JSON.parse(line));
  }
}

export default defineSystem({
  nodes: 1,
  process: ({ port, data }) => `exec python3 feed/server.py ${port} '${data}' exact`,
  ready: ({ address, port }) => fetch(`http://${address}:${port}/`, { method: 'HEAD' }),
  workloads: {
    watch: ({ address, port }) =>
      watchSession({
        publish: async (value) =>
          (await fetch(`http://${address}:${port}/`, { method: 'POST', body: `${value}` })).json(),
        subscribe: async (after, signal) => changesIn(await fetch(`http://${address}:${port}/${after}`, { signal })),
      }),
  },
});
