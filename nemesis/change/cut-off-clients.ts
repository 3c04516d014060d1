import type { ChangeStage, DirectedRequest } from './change-stage.ts';

/** The requests to one node that has lost its quorum. */
export type CutOffClient = Readonly<{
  node: string;
  /** It has got a value before the outage. */
  key: string;
  /** Sends a read, and by turns a write or a compare-and-set. Only answers from `side` count. `writtenKey` null: no write succeeded. */
  ask(side: readonly string[]): Promise<Readonly<{ hasRead: boolean; writtenKey: string | null }>>;
}>;

/** Writes one key for each of the `fronts`, while the cluster is whole. @throws Error if that fails */
export async function cutOffClients(stage: ChangeStage, fronts: readonly string[]): Promise<readonly CutOffClient[]> {
  const clients: CutOffClient[] = [];
  for (const node of fronts) {
    const key = stage.clients.freshKey();
    const written = await stage.insist(fronts, () => ({ f: 'write', key }), { withinMs: stage.patienceMs });
    if (written === null) throw new Error('no write succeeded before the long outage, although all nodes were up');
    clients.push(clientOf(stage, node, { key, value: written.value }));
  }
  return clients;
}

function clientOf(
  stage: ChangeStage,
  node: string,
  { key, value }: Readonly<{ key: string; value: unknown }>,
): CutOffClient {
  let turn = 0;
  const ask: CutOffClient['ask'] = async (side) => {
    turn += 1;
    const isCas = turn % 2 === 0 && stage.clients.hasCas;
    const change: DirectedRequest = isCas
      ? { f: 'cas', key, from: value }
      : { f: 'write', key: stage.clients.freshKey() };
    let [hasRead, writtenKey]: [boolean, string | null] = [false, null];
    for (const request of [{ f: 'read', key } as const, change]) {
      const answer = await stage.ask(node, request, stage.answerMs);
      if (answer === null || !side.includes(answer.node)) continue;
      if (answer.isWrite) writtenKey = request.key;
      else hasRead = true;
    }
    return { hasRead, writtenKey };
  };
  return { node, key, ask };
}
