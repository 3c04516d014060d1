import { is } from '#harness/yaml';
import { dataKeys } from './data-keys.ts';
import { unknownKey } from './unknown-key.ts';

const { byName, fields, flag, list, optional, text, wholeNumber, word } = is;

/** The keys of a role whose values are plain data. After a change, run `npm run schemas`. */
export const roleData: is.Shape = {
  count: optional(
    wholeNumber(1, 31),
    'The number of its nodes (default: 1). One node has the name of the role, and several are numbered: api1, api2.',
  ),
  clients: optional(flag, 'Whether the clients of the workload go to its nodes. At least one role needs it.'),
  after: optional(list(text), 'The roles that have to be ready before it starts for the first time.'),
  restart: optional(
    word('always', 'on-failure', 'never'),
    'With `always`, a node that exits is started again after a second, and its exit is no violation. `on-failure` leaves out status 0 (default: `never`).',
  ),
  port: optional(
    wholeNumber(1, 65_535, 'none'),
    'Its port in a container. With `none` it does not listen, and is ready as soon as it runs.',
  ),
  needs: optional(
    wholeNumber(0, 31, 'majority'),
    'How many of its nodes have to be up and connected for the system to serve clients (default: all).',
  ),
  faults: optional(list(text), 'The only faults that may hit it, such as `[pause, partition]` (default: all).'),
  services: optional(
    list(text, 1),
    'With `compose` or `containers`: the services that are its nodes (default: the one with its name).',
  ),
  ...some(dataKeys, ['packages', 'image', 'dockerfile', 'data', 'ports', 'quorums']),
};

/** The key `roles` of a format, whose other keys are `keys`. A role can have those that `shared` names. */
export function rolesKey(keys: is.Shape, shared: readonly string[]): is.Schema {
  const own = { ...roleData, ...some(keys, shared) };
  const both = Object.keys(own).filter((key) => own[key] === (keys[key] ?? dataKeys[key]));
  const unknown = (key: string): string => {
    if (key === 'nodes') return 'the number of the nodes of a role is called "count"; rename "nodes".';
    const isOfTop = Object.hasOwn(keys, key) || Object.hasOwn(dataKeys, key);
    return isOfTop ? `"${key}" is the same for all roles; move it to the top level.` : unknownKey(own)(key);
  };
  return optional(
    byName(fields(own, unknown), '"roles: { db: { process: ./db } }"', /^[A-Za-z][\w-]{0,39}$/),
    `The different programs of a system, by their names. Besides the following keys, a role can have its own ${both.map((key) => `\`${key}\``).join(', ')}.`,
  );
}

function some(keys: is.Shape, names: readonly string[]): is.Shape {
  return Object.fromEntries(Object.entries(keys).filter(([key]) => names.includes(key)));
}
