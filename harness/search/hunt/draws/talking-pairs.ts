import type { CountedExchange, Role } from '#interfaces';

/** Two roles, of which one calls the other. `isChatter`: the work of clients hardly passes here. */
export type TalkingPair = Readonly<{ caller: string; callee: string; isChatter: boolean }>;

type Call = Pick<CountedExchange, 'caller' | 'callee' | 'count'>;

/**
 * The pairs of roles that talk, the most important first: those on the path of the clients' requests, then those of workers, and chatter
 * last. The definition stands in for the `seen` traffic while there is none. Pure.
 */
export function talkingPairs(roles: readonly Role[], seen: readonly Call[]): readonly TalkingPair[] {
  const names = roles.map(({ name }) => name);
  const traffic = seen.filter(({ caller, callee }) => names.includes(caller) && names.includes(callee));
  const declared = declaredCalls(roles);
  const calls = traffic.length > 0 ? traffic : declared;
  const fronts = roles.filter(({ servesClients }) => servesClients).map(({ name }) => name);
  const workers = names.filter((name) => calls.every(({ callee }) => callee !== name));
  const paths = [pathFrom(fronts, calls), pathFrom(workers, calls)];
  const pairs = Map.groupBy([...calls, ...declared], ({ caller, callee }) => `${caller}>${callee}`);
  return [...pairs.values()]
    .flatMap((own) =>
      own.slice(0, 1).map(({ caller, callee }) => {
        const path = paths.findIndex((some) => some.some((call) => own.includes(call)));
        const count = own.reduce((sum, call) => sum + call.count, 0);
        return { caller, callee, rank: path === -1 ? paths.length : path, count };
      }),
    )
    .toSorted((one, other) => one.rank - other.rank || other.count - one.count)
    .map(({ caller, callee, rank }) => ({ caller, callee, isChatter: rank === paths.length }));
}

/** The calls that lead further away from the `first` roles. A monitor that calls the database which the clients use is not among them. */
function pathFrom(first: readonly string[], calls: readonly Call[], reached = first): readonly Call[] {
  const next = calls.filter(({ caller, callee }) => first.includes(caller) && !reached.includes(callee));
  const callees = next.map(({ callee }) => callee);
  return next.length === 0 ? [] : [...next, ...pathFrom(callees, calls, [...reached, ...callees])];
}

/** If no role names another, those with clients probably call all others. */
function declaredCalls(roles: readonly Role[]): readonly Call[] {
  const where = (isCall: (caller: Role, callee: Role) => boolean): readonly Call[] =>
    roles.flatMap((caller) =>
      roles
        .filter((callee) => callee !== caller && callee.isPortless !== true && isCall(caller, callee))
        .map((callee) => ({ caller: caller.name, callee: callee.name, count: 0 })),
    );
  const named = where(({ after = [], uses = [] }, { name }) => after.includes(name) || uses.includes(name));
  return named.length > 0 ? named : where(({ servesClients }) => servesClients);
}
