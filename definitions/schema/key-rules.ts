import { suggestion } from '#foundation';
import type { Problem } from '#harness/plan';
import { kindOfWord } from '#nemesis';
import { logPatternObjection, logPatternText } from '../audit/log-pattern.ts';
import type { Settings } from '../definition.ts';
import { versionsObjection } from '../nodes/versions.ts';
import { isExternal } from './is-external.ts';
import { type KeysWithRoles, roleRules } from './role-rules.ts';

type Keys = KeysWithRoles &
  Readonly<{
    command?: unknown;
    process?: unknown;
    localRead?: unknown;
    processes?: object;
    actions?: object;
    proposers?: Readonly<{ nodes?: number; services?: readonly string[]; command?: unknown; process?: unknown }>;
  }>;

/** The keys that say where the nodes come from. */
export const origins = ['packages', 'image', 'dockerfile', 'compose', 'containers'] as const;

/** The number of nodes of a definition that names none. */
export const nodesDefault = 3;

/** The rules between keys that a definition breaks. They are the same for YAML and for modules. */
export function brokenRules(keys: Keys): readonly Problem[] {
  return [
    ...roleRules(keys),
    ...originRules(keys),
    ...nodeRules(keys),
    ...quorumRules(keys),
    ...proposerRules(keys),
    ...settingRules(keys),
    ...alarmRules(keys),
    ...actionRules(keys),
  ];
}

function broken(key: string | null, message: string): Problem {
  return { path: key === null ? [] : [key], message };
}

function* originRules(keys: Keys): Iterable<Problem> {
  const given = origins.filter((key) => keys[key] !== undefined);
  const remedy =
    'write one of "packages: [NAME]" (of Debian), "image: NAME", "dockerfile: FOLDER", "compose: FILE" and "containers: LABEL=VALUE", or "process: COMMAND" to run without containers.';
  if (given.length === 0 && (keys.versions ?? keys.process ?? keys.roles) === undefined)
    yield broken(null, `the image is missing; ${remedy}`);
  if (given.length > 1) yield broken(null, `${given.join(' and ')} cannot be combined; ${remedy}`);
  if (keys.profiles !== undefined && keys.compose === undefined)
    yield broken('profiles', '"profiles" belong to "compose"; add it, or remove them.');
  if (keys.jobs !== undefined && keys.compose === undefined)
    yield broken('jobs', '"jobs" belong to "compose"; add it, or remove them.');
  if (keys.services !== undefined && !isExternal(keys))
    yield broken('services', '"services" selects nodes of "compose" or "containers"; add one of them, or remove it.');
  if (keys.once !== undefined && isExternal(keys))
    yield broken('once', '"once" has no effect on nodes that are defined elsewhere; use "prepare".');
  const objection = versionsObjection(keys);
  if (objection !== null) yield broken('versions', objection);
}

function* nodeRules(keys: Keys): Iterable<Problem> {
  const { needs, nodes = nodesDefault, quorums, processes, command } = keys;
  if (typeof needs === 'number' && needs > nodes && quorums === undefined && !isExternal(keys))
    yield broken('needs', `needs has to be a whole number from 1 to ${nodes}, not "${needs}".`);
  if (keys.localRead !== undefined && keys.agreeSeconds === undefined)
    yield broken(
      'localRead',
      '"localRead" needs the time in which a node catches up; add it, such as "agreeSeconds: 5".',
    );
  const isOnlyLocal = keys.process !== undefined && origins.every((key) => keys[key] === undefined);
  // A process name becomes a target of faults, and a part of file names.
  for (const name of Object.keys(processes ?? {})) {
    if (command === undefined && !isOnlyLocal)
      yield broken('processes', 'in an image, "processes" run beside "command"; add it.');
    if (!/^[a-z][\w-]*$/i.test(name))
      yield broken('processes', `a process name may contain only letters, digits and "-", not "${name}".`);
    if (/^(n\d+|one|minority|majority|all|leader|zone)$/.test(name))
      yield broken('processes', `"${name}" is already a fault target; give the process another name.`);
  }
}

function* quorumRules(keys: Keys): Iterable<Problem> {
  const { quorumModel, changeQuorums, roles = {} } = keys;
  const levels = [keys, ...Object.values(roles)];
  const hasQuorums = levels.some(({ quorums }) => quorums !== undefined);
  if ((quorumModel?.settable ?? 'sizes') !== 'sizes') {
    if (!hasQuorums && levels.every(({ needs }) => needs !== 'majority'))
      yield broken(
        'quorumModel',
        '"quorumModel" has no effect without "quorums" or "needs: majority"; add one of them, or remove it.',
      );
    return;
  }
  if (quorumModel !== undefined && !hasQuorums)
    yield broken(
      'quorumModel',
      '"quorumModel" needs "quorums"; add it, such as "quorums: 5/3/3". With "needs: majority", write "settable: members" or "settable: weights" in the model instead.',
    );
  if (changeQuorums !== undefined && !hasQuorums)
    yield broken('changeQuorums', '"changeQuorums" needs "quorums"; add it, such as "quorums: 5/3/3".');
  if (changeQuorums !== undefined && keys.containers !== undefined)
    yield broken(
      'changeQuorums',
      '"changeQuorums" cannot give other settings to containers that run already; remove it.',
    );
}

function* proposerRules(keys: Keys): Iterable<Problem> {
  const { proposers } = keys;
  if (proposers === undefined) return;
  const rule = (message: string): Problem => broken('proposers', message);
  if (keys.members !== undefined) yield rule('"members" cannot change a cluster with "proposers"; remove one of them.');
  if (keys.start === 'first-alone') yield rule('a proposer cannot become ready alone; remove "start: first-alone".');
  if (isExternal(keys)) {
    if (proposers.services === undefined || Object.keys(proposers).length > 1)
      yield rule('nodes that are defined elsewhere can only be named; write "proposers: { services: [NAME] }".');
    return;
  }
  if (proposers.services !== undefined)
    yield rule('"services" selects nodes of "compose" or "containers"; write the number of proposers in "nodes".');
  for (const key of ['command', 'process'] as const) {
    if (proposers[key] !== undefined && keys[key] === undefined)
      yield rule(`the proposers have a "${key}", but the acceptors have none; add "${key}" at the top level.`);
  }
}

function* settingRules(keys: Keys): Iterable<Problem> {
  const { settings = {}, versions, choices = {}, hunt, upgrade, roles = {} } = keys;
  const known = Object.keys(settings);
  const remedy = (name: string): string => (known.length > 0 ? suggestion(name, known) : 'add it to "settings".');
  const refusal = (name: string, value: string): string | null => {
    const allowed = choices[name];
    if (allowed === 'number' ? /^\d+$/.test(value) : !Array.isArray(allowed) || allowed.includes(value)) return null;
    return `${name}=${value}, which "choices" does not allow; ${Array.isArray(allowed) ? suggestion(value, allowed) : 'write a number.'}`;
  };
  for (const name of Object.keys(choices)) {
    const isKnown = known.includes(name) || (name === 'version' && versions !== undefined);
    if (!isKnown) yield broken('choices', `"choices" has the unknown setting "${name}"; ${remedy(name)}`);
    const wrong = settings[name] ? refusal(name, String(settings[name])) : null; // an empty default means "not set"
    if (wrong !== null) yield broken('settings', `"settings" has ${wrong}`);
  }
  // The functions of a module can read any setting.
  const joinOf = ({ members }: Pick<Keys, 'members'>): Settings | undefined =>
    typeof members?.remove === 'function' ? {} : members?.join;
  for (const [path, changed = {}] of [
    [['upgrade'], upgrade],
    [['members'], joinOf(keys)],
    ...Object.entries(roles).map(([name, role]) => [['roles', name, 'members'], joinOf(role)] as const),
  ] as const) {
    const key = path.at(-1);
    for (const [name, value] of Object.entries(changed)) {
      // The names of a Compose file are its variables.
      if (!known.includes(name) && !(name === 'version' && versions !== undefined) && keys.compose === undefined)
        yield { path, message: `"${key}" has the unknown setting "${name}"; ${remedy(name)}` };
      const wrong = refusal(name, value);
      if (wrong !== null) yield { path, message: `"${key}" has ${wrong}` };
    }
  }
  for (const [name, values] of Object.entries(hunt?.settings ?? {})) {
    if (!known.includes(name)) yield broken('hunt', `"hunt" offers the unknown setting "${name}"; ${remedy(name)}`);
    for (const wrong of values.flatMap((value) => refusal(name, value) ?? []))
      yield broken('hunt', `"hunt" offers ${wrong}`);
  }
  const offered = Object.entries(hunt?.settings ?? {}).flatMap(([name, values]) =>
    values.map((value) => `${name}=${value}`),
  );
  for (const wrong of Object.values(hunt?.onlyWith ?? {})
    .flat()
    .filter((setting) => !offered.includes(setting)))
    yield broken('hunt', `"hunt.onlyWith" needs ${wrong}, which no run gets; add that value to "hunt.settings".`);
}

/** The name of an action becomes a word of `--nemesis`. */
function* actionRules({ actions = {} }: Keys): Iterable<Problem> {
  for (const name of Object.keys(actions)) {
    if (!/^[a-z][\w-]*$/i.test(name))
      yield broken('actions', `an action name may contain only letters, digits and "-", not "${name}".`);
    if (name === 'none' || kindOfWord(name) !== null)
      yield broken('actions', `"${name}" is already a fault; give the action another name.`);
  }
}

function* alarmRules(keys: Keys): Iterable<Problem> {
  for (const key of ['alarms', 'allowedAlarms'] as const) {
    for (const entry of [keys[key] ?? []].flat()) {
      const objection = logPatternObjection(logPatternText(entry));
      const shown = typeof entry === 'string' ? JSON.stringify(entry) : String(entry);
      if (objection !== null) yield broken(key, `"${key}" has ${shown}, ${objection}`);
    }
  }
}
