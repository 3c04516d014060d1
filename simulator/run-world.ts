import { takeTurn } from './processes/take-turn.ts';
import type { World } from './world.ts';

/** While threads of nodes can run, their sockets are looked at only after this many turns. */
const turnsPerLook = 16;

/** Runs one thread at a time until the simulation ends. When none can run, the time jumps to the next timer. @throws Refusal */
export function runWorld(world: World): void {
  const { agenda, turns, nodes } = world;
  for (let count = 1; world.end === null; count += 1) {
    agenda.runDue();
    runClients(world);
    let thread = turns.nextOfNodes();
    if (thread === null || count % turnsPerLook === 0) {
      for (const node of nodes) node.settle();
      thread ??= turns.nextOfNodes();
      count = 0;
    }
    if (world.end !== null) return;
    if (thread !== null) turns.give(thread, takeTurn);
    else agenda.nowNs = Math.max(agenda.nowNs, agenda.nextNs ?? 0);
  }
}

/** The clients run until all of them wait, so the nodes cannot tell how many steps that took. */
function runClients(world: World): void {
  const { turns, clients } = world;
  while (world.end === null) {
    let thread = turns.nextClient();
    if (thread === null) {
      clients.settle();
      thread = turns.nextClient();
    }
    if (thread === null) return;
    turns.give(thread, takeTurn);
  }
}
