import type { SystemDefinition } from '../definition.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import type { YamlSource } from '../yaml/node-fields.ts';
import type { Login } from './bundled-client.ts';
import type { SpokenSystem } from './spoken-systems.ts';

/** The key `speaks`. `role`: null for equal services. `ports`: none if the definition leaves them open. */
export type Speaks = Readonly<{
  system: SpokenSystem;
  role: string | null;
  ports: readonly number[];
  login: Login;
  /** Whether the definition has a `ready` of its own for these nodes. */
  hasReady: boolean;
}>;

/** Reads the key `speaks` of the top level or of a role. @throws UsageError */
export function speaksField({ keys, file }: YamlSource): Pick<SystemDefinition, 'speaks'> {
  const roles = Object.entries(keys.roles ?? {});
  const served = roles.filter(([, { clients = roles.length === 1 }]) => clients);
  const [stray] = roles.find((role) => role[1].speaks !== undefined && !served.includes(role)) ?? [];
  if (stray !== undefined)
    throw file
      .at('roles', stray, 'speaks')
      .error(`the role ${stray} gets no clients; add "clients: true", or remove "speaks".`);
  const [role = null, own] = served.find(([, { speaks }]) => speaks !== undefined) ?? served[0] ?? [];
  const given = own?.speaks ?? keys.speaks;
  if (given === undefined) return {};
  const place = role === null || own?.speaks === undefined ? file.at('speaks') : file.at('roles', role, 'speaks');
  if (keys.compose === undefined)
    throw place.error('"speaks" is for the services of a Compose file; add "compose: FILE".');
  if (served.length > 1)
    throw place.error('"speaks" needs all clients in one role; list the whole cluster in its "services".');
  const rival = (['register', 'log', 'leases', 'client', 'operations', 'marks', 'proposers'] as const).find(
    (key) => key in keys,
  );
  if (rival !== undefined) throw place.error(`"speaks" brings its own clients; remove it, or remove "${rival}".`);
  const { system, ports, ...login }: Exclude<typeof given, string> =
    typeof given === 'string' ? { system: given } : given;
  const port = own?.port ?? keys.port;
  const hasReady = (own?.ready ?? keys.ready) !== undefined;
  return { speaks: { system, role, ports: ports ?? (typeof port === 'number' ? [port] : []), login, hasReady } };
}

export function hasSpeaks(keys: YamlDefinition): boolean {
  return [keys, ...Object.values(keys.roles ?? {})].some(({ speaks }) => speaks !== undefined);
}
