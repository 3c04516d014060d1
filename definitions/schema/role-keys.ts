import { is } from '#harness/plan';
import { dataKeys } from './data-keys.ts';
import { unknownKey } from './unknown-key.ts';

const { byName, fields, flag, list, optional, text, wholeNumber, word } = is;

/** The keys of a role whose values are plain data. After a change, run `npm run docs:generate`. */
export const roleData: is.Shape = {
  count: optional(
    wholeNumber(1, 31),
    'The number of its nodes (default: 1). One node has the name of the role, and several are numbered: api1, api2, or s3-1, s3-2.',
  ),
  clients: optional(
    flag,
    'Whether the clients of the workload go to its nodes. Among several roles, at least one needs it.',
  ),
  after: optional(list(text), 'The roles that have to be ready before it starts for the first time.'),
  restart: optional(
    word('always', 'on-failure', 'never'),
    'With `always`, a node that exits is started again after a second, and its exit is no violation. `on-failure` leaves out status 0 (default: `never`).',
    '`always` allows any exit status, also after an uncaught exception or a panic. Fatal signals, reports of sanitizers and `alarms` are still violations. The report counts the restarts.',
    'The run is `unknown` if a node keeps failing without a fault. That means two errors before the first fault, or errors for more than 20 seconds after the last one. In a role without clients, errors between the faults count too. Status 0 and `allowedExits` are no errors.',
    'With `promisesRecovery`, it is a violation if a node ran well before the faults, and fails at each start after them.',
    'Within ten seconds, one process has to last a second or end without an error. Otherwise the run is refused at the start, and is not `valid` at the end.',
    'A kill or a pause between two processes keeps the node down until it is healed.',
    'It replaces the restart policy of a Compose service, so that a fault can keep the node down.',
  ),
  port: optional(
    wholeNumber(1, 65_535, 'none'),
    'Its port in a container. With `none` it does not listen, and is ready as soon as it runs.',
    'Without this key, a role in YAML has a port if it serves clients, has `ports`, or gets HTTP requests of the definition. Outside of Compose, it also has one if its own texts use `{port}`, `{nodes}` or `{peers}`, or if any text uses its name as a placeholder.',
    'In an image, that port is the `port` of the top level, or else 8080.',
    'A role without clients and without `ready` is ready when one of its ports takes a TCP connection. It also has to stay up for a second.',
  ),
  needs: optional(
    wholeNumber(0, 31, 'majority'),
    'How many of its nodes have to be up and connected for the system to serve clients (default: all).',
  ),
  faults: optional(
    list(text),
    'The only faults that may hit it, such as `[pause, partition]` (default: all).',
    'It also takes actions and custom faults. `kill` also allows `crash`. A fault that ends in `+kill` or `+power` needs that word too. `quorum` needs that word, or else `partition`, `kill` and `pause`, in every role.',
  ),
  services: optional(
    list(text, 1),
    'With `compose` or `containers`: the services that are its nodes (default: the one with its name).',
  ),
  imageHasVolume: optional(flag, 'With `compose`: whether a `VOLUME` of its image has to keep its data.'),
  ...some(dataKeys, ['packages', 'image', 'dockerfile', 'data', 'ports', 'quorums']),
};

/** The rules of the key `roles` in YAML. */
export const yamlRoleRules: readonly string[] = [
  'A role gets the image, `process`, `command`, `once`, `port` and `data` of the top level, unless it has its own. It adds its entries to `environment` and `files`. All roles share the named ports.',
  '`ready`, `leader`, `term`, `members`, `prepare`, `digest` and `localRead` of the top level apply only to the roles with clients.',
  'The target `db:leader` is the leader of the role `db`. The plain target `leader` is that of the roles with clients, or else that of the first role that has one.',
  'Either all roles run as processes, or all in containers. In a container, a role without `command` runs its `process`, unless it has its own `image` or `dockerfile`.',
  'In a container, `{data}` is the first folder of `data`, or else `/data`.',
  '`--image` and `versions` replace only the image of the top level. An upgrade restarts only the roles whose image, command, variables or files it changes.',
];

/** The key `roles` of a format, whose other keys are `keys`. A role can have those that `shared` names. */
export function rolesKey(keys: is.Shape, shared: readonly string[], ...rules: readonly string[]): is.Schema {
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
    ...rules,
  );
}

function some(keys: is.Shape, names: readonly string[]): is.Shape {
  return Object.fromEntries(Object.entries(keys).filter(([key]) => names.includes(key)));
}
