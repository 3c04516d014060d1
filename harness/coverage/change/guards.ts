import { functionName } from '#simulator';
import type { Build } from './build.ts';
import { ControlFlow } from './control-flow.ts';
import type { Position } from './dwarf-origins.ts';
import { failedCalls } from './failed-calls.ts';

/** A branch on a way to changed code. Its address is counted from the entry point. */
export type Guard = Readonly<{
  address: number;
  /** The compiled function that has it. Places have this name. */
  host: string;
  /** Null: the program does not tell, or it is a call that may throw. */
  position: Position | null;
  /** The functions whose failure at the disk sends it this way. `*` is a call through a pointer. */
  failedCalls: readonly string[];
}>;

/** The last guards before each instruction of the change, and before each of those guards. */
export type Guards = ReadonlyMap<number, readonly Guard[]>;

/** `distance`: 1 for the last branch before the code, 2 for the one before that, and so on. */
export type NearGuard = Guard & Readonly<{ distance: number }>;

/** Each costs a breakpoint until a run has come nearer. The nearest ones are kept. */
const guardsMax = 1500;

/** Follows the control flow backwards from `goals`, also into the callers of their functions. @throws NotCoverable */
export async function guardsOf(build: Build, goals: readonly number[]): Promise<Guards> {
  if (goals.length === 0) return new Map();
  const { entry, image } = build;
  const flow = new ControlFlow(build);
  const all = new Set(goals.map((address) => address + entry));
  const most = all.size + guardsMax;
  const found = Array.from(all.values(), (address) => {
    const edges = flow.branchesBefore(address).filter(({ from }) => all.has(from.address) || all.size < most);
    for (const { from } of edges) all.add(from.address);
    return { address, edges };
  });
  const [origins, failedAlong] = [await build.origins([...all]), failedCalls(flow, build)];
  return new Map(
    found.map(({ address, edges }) => [
      address - entry,
      edges.map((edge) => ({
        address: edge.from.address - entry,
        host: flow.hostOf(edge.from.address),
        position: (edge.from.text.startsWith('j') && origins.get(edge.from.address)?.sources[0]) || null,
        failedCalls: failedAlong(edge).map((symbol) => functionName(symbol, image.isGo)),
      })),
    ]),
  );
}

/** The guards of `goals`, the nearest first. Each way ends at the first guard that was `reached`. */
export function guardsBefore(guards: Guards, goals: readonly number[], reached: ReadonlySet<number>): NearGuard[] {
  const distances = new Map(goals.flatMap((address) => (reached.has(address) ? [] : [[address, 0]])));
  const found = new Map<string, NearGuard>();
  for (const [address, distance] of distances)
    for (const guard of guards.get(address) ?? []) {
      if (!reached.has(guard.address) && !distances.has(guard.address)) distances.set(guard.address, distance + 1);
      const key = `${guard.address} ${guard.failedCalls.join()}`;
      if (!found.has(key)) found.set(key, { ...guard, distance: distance + 1 });
    }
  return [...found.values()];
}
