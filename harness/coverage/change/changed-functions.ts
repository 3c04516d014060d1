import type { Body, Build, Compiled, OwnedInstruction } from './build.ts';
import { type ChangedLine, type ChangedPlace, changedLines } from './changed-lines.ts';
import { type Code, changedOwners, type Host, ownersOf } from './changed-owners.ts';
import { difference, hasEffect, isSameCode, shapes, values } from './code-traits.ts';

/** Addresses are counted from the entry point. */
export type ChangedFunction = Readonly<{
  name: string;
  isNew: boolean;
  /** It has run if one of these addresses was reached. */
  marks: readonly number[];
  /** It may have run if one of these was: they look like an inlined copy, in a program that does not tell. */
  likelyMarks: readonly number[];
  /** Its changed lines if both builds still have their sources, and then its `marks`. */
  places: readonly ChangedPlace[];
  /** The compiled functions that have its code. Places have these names. */
  hosts: readonly string[];
}>;

/** `lacks`: what would tell inlined functions apart for sure; null: nothing is missing. */
export type CodeDifference = Readonly<{
  functions: readonly ChangedFunction[];
  lines: readonly ChangedLine[];
  removed: readonly string[];
  lacks: 'debug information' | 'sources' | null;
}>;

/** The functions of the source whose machine code differs between two builds. @throws NotCoverable */
export async function changedFunctions(old: Build, now: Build): Promise<CodeDifference> {
  const hosts = await differingHosts(old, now);
  const { lines, places } = changedLines(
    { build: old, bodies: hosts.flatMap(({ oldBodies }) => oldBodies) },
    { build: now, bodies: hosts.flatMap(({ bodies }) => bodies) },
  );
  const placesByOwner = Map.groupBy(places, ({ owner }) => owner);
  const differing = new Set(hosts.map(({ name }) => name));
  const [compiledBefore, compiled] = [byName(old.functions), byName(now.functions)];
  const [hostsBefore, hostsNow] = [byOwner(hosts, 'old'), byOwner(hosts, 'now')];
  const isNew = (name: string): boolean => !hostsBefore.has(name) && !old.has(name);
  // The arguments of a call shape an inlined copy, so a copy that is not inlined knows better.
  const isSettled = (name: string): boolean => compiledBefore.has(name) && compiled.has(name) && !differing.has(name);
  const edits = new Map(
    Array.from(hostsNow.keys(), (name) => {
      const [before, after] = [old.texts.of(name), now.texts.of(name)];
      return [name, before === null || after === null ? null : before !== after];
    }),
  );
  const isEdited = (name: string): boolean | null => edits.get(name) ?? null;
  const names = new Set([
    ...[...hostsNow.keys()].filter((name) => isNew(name) || placesByOwner.has(name)),
    ...hosts.flatMap((host) => changedOwners(host, { isSettled, isEdited, differing })),
    // A function that was inlined in only one build has no host in common.
    ...[...hostsNow].flatMap(([name, own]) => {
      const before = hostsBefore.get(name) ?? [];
      if (isSettled(name) || before.some((host) => own.includes(host))) return [];
      if (before.length === 0) return compiledBefore.has(name) && differing.has(name) ? name : [];
      const [one, other] = [before.flatMap((host) => host.old), own.flatMap((host) => host.now)];
      return (isEdited(name) ?? difference(codeOf(one, name), codeOf(other, name), values, true).size > 0) ? name : [];
    }),
  ]);
  const blind = hosts.filter(({ bodies }) => bodies.some(({ isOwn, knowsInlining }) => isOwn && !knowsInlining));
  const likelyCopies = copyFinder(blind);
  const functions = [...names].toSorted().map((name): ChangedFunction => {
    const own = hostsNow.get(name) ?? [];
    const marks = own.flatMap(({ bodies }) => bodies.flatMap((body) => marksIn(body, name)));
    // Only the part that the compiler has split off may differ.
    const isSplit = own.some(({ bodies }) =>
      bodies.some(({ symbol }) => /\.(?:cold|part|constprop)\b/.test(symbol.name)),
    );
    const entries = isSplit ? (compiled.get(name) ?? []).map(({ symbol }) => symbol.address) : [];
    const signs = [...marks, ...entries].map((address) => address - now.entry);
    const positions = own
      .flatMap((host) => host.now)
      .flatMap(({ owners, sources }) => sources[owners.indexOf(name)] ?? []);
    const { file = null, line = null } = positions.toSorted((one, other) => one.line - other.line)[0] ?? {};
    return {
      name,
      isNew: isNew(name),
      marks: signs,
      likelyMarks: likelyCopies(name).map((address) => address - now.entry),
      places: [
        ...(placesByOwner.get(name) ?? []).map(({ owner: _owner, ...place }) => place),
        ...signs.map((address): ChangedPlace => ({ address, is: 'function', file, line })),
      ],
      hosts: own.map((host) => host.name),
    };
  });
  const removed = [...hostsBefore.keys()].filter((name) => !hostsNow.has(name) && !now.has(name));
  const isUnsure = (host: Host): boolean => {
    const open = [...ownersOf(host.now)].filter((name) => !isSettled(name));
    return host.old.length > 0 && open.length > 1 && open.every((name) => isEdited(name) === null);
  };
  const lacks = blind.length > 0 ? 'debug information' : hosts.some(isUnsure) ? 'sources' : null;
  return { functions, lines, removed: removed.toSorted(), lacks };
}

async function differingHosts(old: Build, now: Build): Promise<readonly Host[]> {
  const unmatched = <One extends Compiled>(
    sides: readonly [readonly One[], readonly One[]],
    read: (build: Build, one: One) => ReturnType<Build['instructions']>,
  ): readonly [readonly One[], readonly One[]] => {
    const [before, after] = sides.map((all) => Map.groupBy(all, ({ symbol }) => now.image.stableName(symbol.name)));
    const matched = new Set<One>();
    for (const [name, group] of after ?? []) {
      const candidates = (before?.get(name) ?? []).map((one) => ({ one, code: read(old, one) }));
      for (const one of group) {
        const code = read(now, one);
        const twin = candidates.find((other) => !matched.has(other.one) && isSameCode(other.code, code));
        if (twin !== undefined) matched.add(one).add(twin.one);
      }
    }
    return [sides[0].filter((one) => !matched.has(one)), sides[1].filter((one) => !matched.has(one))];
  };
  // Debug information is slow to read, so only the suspects get it. With their lines, more of them turn out equal.
  const suspects = unmatched([old.functions, now.functions], (build, one) => build.instructions(one));
  const read = [await old.bodies(suspects[0]), await now.bodies(suspects[1])] as const;
  const differing = unmatched(read, (_, { code }) => code);
  const [before, after] = [byName(differing[0]), byName(differing[1])];
  return Array.from(new Set([...before.keys(), ...after.keys()]), (name) => {
    const bodies = after.get(name) ?? [];
    const joined = (some: readonly Body[] = []): Code => some.flatMap(({ code }) => code);
    return { name, bodies, oldBodies: before.get(name) ?? [], old: joined(before.get(name)), now: joined(bodies) };
  });
}

/** The entry of the function, or an instruction in each piece of its inlined code. */
function marksIn({ name: hostName, isOwn, symbol, code }: Body, name: string): readonly number[] {
  if (isOwn && hostName === name) return [symbol.address];
  const own = code.filter(({ owners }) => owners.includes(name));
  const working = own.filter(({ forms }) => forms.flatMap(shapes).length > 0);
  const telling = [own.filter(hasEffect), working].find(({ length }) => length > 0) ?? own;
  return telling.map(({ address }) => address);
}

/** Without debug information, a function may be inlined in each larger one that has much of its code, and has changed in the same way. */
function copyFinder(hosts: readonly Host[]): (name: string) => readonly number[] {
  const traitsOf = ({ forms: [form = ''] }: OwnedInstruction): readonly string[] => [...values(form), ...shapes(form)];
  const all = hosts.map((host) => {
    const [ofValues, ofShapes] = [difference(host.old, host.now, values), difference(host.old, host.now, shapes)];
    const names = new Set(host.now.flatMap(({ forms: [form = ''] }) => form.match(/<[^>]*>/g) ?? []));
    return { ...host, ofValues, ofShapes, names };
  });
  return (name) => {
    const own = all.find((host) => host.name === name);
    if (own === undefined) return [];
    const kind = own.ofValues.size > 0 ? 'ofValues' : 'ofShapes';
    return all.flatMap((host) => {
      const hasHalf = (some: ReadonlySet<string>, among: ReadonlySet<string>): boolean =>
        2 * [...some].filter((one) => among.has(one)).length >= some.size;
      if (host.now.length <= own.now.length || !hasHalf(own.names, host.names) || !hasHalf(own[kind], host[kind]))
        return [];
      const added = host.now.flatMap((one, at) =>
        traitsOf(one).some((trait) => own[kind].has(`+${trait}`)) ? (host.now.slice(at).find(hasEffect) ?? one) : [],
      );
      return (added.length > 0 ? added : host.bodies.map(({ symbol }) => symbol)).map(({ address }) => address);
    });
  };
}

function codeOf(code: Code, name: string): Code {
  return code.filter(({ owners }) => owners[0] === name);
}

function byName<One extends Compiled>(all: readonly One[]): ReadonlyMap<string, readonly One[]> {
  return Map.groupBy(all, ({ name }) => name);
}

function byOwner(hosts: readonly Host[], side: 'old' | 'now'): ReadonlyMap<string, readonly Host[]> {
  const found = new Map<string, Host[]>();
  for (const host of hosts)
    for (const name of ownersOf(host[side])) (found.get(name) ?? found.set(name, []).get(name))?.push(host);
  return found;
}
