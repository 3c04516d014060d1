import { InexactNumber } from '../inexact-number.ts';
import { plainWord, type Role, type Slot, unitNs, usualRole } from './field-roles.ts';
import { type FieldMeaning, fieldMeanings, type Mapping } from './mapping.ts';

/** A field of the records of one history. */
export type Field = {
  readonly path: string;
  readonly role: Role;
  readonly rank: number;
  readonly unitNs: number | null;
  /** True if the user named the field, so that its content is taken as it is. */
  readonly isMapped: boolean;
  /** The meanings in which the field was read; empty: it was ignored. */
  readonly readAs: FieldMeaning[];
  /** The fields inside it, once it was opened. */
  inner: Map<string, Field> | null;
};

/** A field of one record. */
export type Entry = Readonly<{ field: Field; value: unknown }>;

/** The fields of one record, by role. `signs` say how the operation ended; `others` are ignored, but might matter. */
export type Found = Record<Slot, Entry | undefined> & { signs: Entry[] | null; others: Entry[] | null };

export type JsonRecord = Readonly<Record<string, unknown>>;

/** The object in which a field is: the record itself, its request, its response, or an object of unknown meaning. */
type Scope = 'record' | 'request' | 'response' | 'other';

/** Objects that are deeper or wider than this are data, not fields. */
const depthMax = 3;
const widthMax = 32;
/** Bounds the memory for records that each bring new field names. */
const fieldsMax = 1024;

/** Sorts the fields of records by their roles. Each name is classified once. */
export class RecordFields {
  readonly #top = new Map<string, Field>();
  readonly #all: Field[] = [];
  readonly #mapped: ReadonlyMap<string, Role>;
  readonly #roles: ReadonlyMap<string, Role>;
  #hasRequests = false;

  /** `roles`: roles that differ from the usual ones in this history, by the plain word of the path. */
  constructor({ fields = {}, ignoreFields = [] }: Mapping, roles: Readonly<Record<string, Role>> = {}) {
    this.#roles = new Map(Object.entries(roles));
    this.#mapped = new Map<string, Role>([
      ...ignoreFields.map((path) => [path, 'harmless'] as const),
      ...fieldMeanings.flatMap((meaning) =>
        fields[meaning] === undefined ? [] : [[fields[meaning], meaning] as const],
      ),
    ]);
  }

  /** All fields so far, in the order in which they appeared. */
  get all(): readonly Field[] {
    return this.#all;
  }

  /** The field of the record itself with this name, if it has occurred. */
  named(name: string): Field | undefined {
    return this.#top.get(name);
  }

  read(record: JsonRecord): Found {
    // All slots are listed, so that every record has the same layout in the engine.
    const found: Found = {
      process: undefined,
      type: undefined,
      f: undefined,
      tag: undefined,
      key: undefined,
      value: undefined,
      input: undefined,
      output: undefined,
      expected: undefined,
      next: undefined,
      found: undefined,
      time: undefined,
      start: undefined,
      end: undefined,
      node: undefined,
      signs: null,
      others: null,
    };
    this.#readObject(record, null, 'record', 1, found);
    return found;
  }

  #readObject(object: JsonRecord, parent: Field | null, scope: Scope, depth: number, found: Found): void {
    const fields = parent === null ? this.#top : (parent.inner ??= new Map<string, Field>());
    for (const name in object) {
      const value = object[name];
      if (value === undefined) continue;
      const field = fields.get(name) ?? this.#add(name, parent, scope, fields);
      if (isRecord(value)) {
        const inner = this.#scopeOf(field, value, depth);
        if (inner !== null) {
          this.#readObject(value, field, inner, depth + 1, found);
          continue;
        }
      }
      if (field.role !== 'harmless') put({ field, value }, found);
    }
  }

  #add(name: string, parent: Field | null, scope: Scope, fields: Map<string, Field>): Field {
    const path = parent === null ? name : `${parent.path}.${name}`;
    const mapped = this.#mapped.get(path);
    const usual = usualRole(name);
    const isUnwanted = parent !== null && parent.role === 'harmless';
    const field: Field = {
      path,
      role: mapped ?? (isUnwanted ? 'harmless' : (this.#roles.get(plainWord(path)) ?? roleIn(scope, usual.role))),
      rank: mapped === undefined ? usual.rank + (parent === null ? 0 : 100) : -1,
      unitNs: unitNs(name),
      isMapped: mapped !== undefined,
      readAs: [],
      inner: null,
    };
    if (this.#all.length < fieldsMax) {
      fields.set(name, field);
      this.#all.push(field);
    }
    return field;
  }

  /** The scope of the fields inside an object; null if the object is a value, such as the balances of a bank. */
  #scopeOf({ role, rank, path, isMapped }: Field, object: JsonRecord, depth: number): Scope | null {
    const isWanted = this.#mapped.size > 0 && [...this.#mapped.keys()].some((each) => each.startsWith(`${path}.`));
    if (!isWanted && (isMapped || depth === depthMax)) return null;
    const has = (wanted: readonly Role[]): boolean =>
      isWanted || Object.keys(object).some((name) => wanted.includes(cachedRole(name)));
    if (role === 'f' || role === 'tag' || (role === 'input' && has(['f', 'tag', 'key', 'value']))) {
      this.#hasRequests = true;
      return 'request';
    }
    // `{}` is how JavaScript and Go print an error.
    if (role !== 'output' && !isWanted && Object.keys(object).length === 0) return null;
    if (role === 'status' || (role === 'output' && (this.#hasRequests || has(responseRoles)))) return 'response';
    if (role === 'value') return rank > 2 && has(['f', 'key', ...responseRoles]) ? 'record' : isWanted ? 'other' : null;
    const isContainer = role === 'unknown' || role === 'label' || role === 'time';
    return isWanted || (isContainer && Object.keys(object).length <= widthMax) ? 'other' : null;
  }
}

/** Notes that `entry` was read, and returns its value. */
export function taken(entry: Entry | undefined, meaning: FieldMeaning): unknown {
  if (entry === undefined) return undefined;
  const { readAs } = entry.field;
  if (readAs[0] !== meaning && !readAs.includes(meaning)) readAs.push(meaning);
  return entry.value;
}

export function isRecord(value: unknown): value is JsonRecord {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof InexactNumber);
}

/** Whether a value says nothing, like the fields that Go prints although they were never set. */
export function isEmpty(value: unknown): boolean {
  return value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

const signRoles: readonly Role[] = ['outcome', 'status', 'error', 'succeeded', 'failed', 'lost', 'answered'];
const responseRoles: readonly Role[] = ['value', 'output', 'found', ...signRoles];
const ignoredRoles: readonly Role[] = ['label', 'counter', 'comment', 'unknown', 'harmless'];

function roleIn(scope: Scope, role: Role): Role {
  if (scope === 'record' || ignoredRoles.includes(role)) return role;
  switch (scope) {
    case 'request':
      if (role === 'value') return 'input';
      return signRoles.includes(role) || role === 'start' || role === 'end' ? 'unknown' : role;
    case 'response':
      if (role === 'value') return 'output';
      if (role === 'tag') return 'status';
      if (role === 'key' || role === 'f' || role === 'process' || role === 'node') return 'harmless';
      return responseRoles.includes(role) || role === 'time' || role === 'end' ? role : 'unknown';
    case 'other':
      if (role === 'process' || role === 'node') return 'harmless';
      return signRoles.includes(role) || role === 'start' || role === 'end' ? role : 'unknown';
  }
}

function put(entry: Entry, found: Found): void {
  const { role, rank } = entry.field;
  switch (role) {
    case 'outcome':
    case 'status':
    case 'error':
    case 'succeeded':
    case 'failed':
    case 'lost':
    case 'answered':
      (found.signs ??= []).push(entry);
      return;
    case 'label':
    case 'counter':
    case 'comment':
    case 'unknown':
    case 'harmless':
    case 'commit':
      (found.others ??= []).push(entry);
      return;
    case 'process':
    case 'type':
    case 'f':
    case 'tag':
    case 'key':
    case 'value':
    case 'input':
    case 'output':
    case 'expected':
    case 'next':
    case 'found':
    case 'time':
    case 'start':
    case 'end':
    case 'node': {
      const isMisnamed =
        (role === 'found') !== (typeof entry.value === 'boolean') && (role === 'found' || role === 'end');
      if (isMisnamed) {
        (found.others ??= []).push(entry);
        return;
      }
      const rival = found[role];
      if (rival === undefined) {
        found[role] = entry;
        return;
      }
      // The path breaks a tie, so that `start_ns` and `end_ns` win together.
      const wins = rank === rival.field.rank ? entry.field.path < rival.field.path : rank < rival.field.rank;
      if (wins) found[role] = entry;
      if (!unrivalled.has(role)) (found.others ??= []).push(wins ? rival : entry);
    }
  }
}

/** A second field with one of these roles cannot change a verdict. */
const unrivalled: ReadonlySet<Role> = new Set(['process', 'time', 'start', 'node']);

const roleCache = new Map<string, Role>();

function cachedRole(name: string): Role {
  let role = roleCache.get(name);
  if (role === undefined) {
    role = usualRole(name).role;
    if (roleCache.size < fieldsMax) roleCache.set(name, role);
  }
  return role;
}
