/** Tells from names, addresses and logs what the services of a closed system have tried to reach. */
import { blockedText, hiddenSecrets, isNetworkFailure, type Secrets, UsageError } from '#foundation';
import type { BlockedAttempt } from '#interfaces';

/** `firstAgoMs`: the time since the first try; absent: it is not known. */
export type SeenAttempt = Omit<BlockedAttempt, 'firstAtMs'> & Readonly<{ firstAgoMs?: () => number }>;

/** What was seen of one service. `lookups`: names that no container had. `dialled`: `address:port` of connections that got no answer. */
export type ServiceTraces = Readonly<{
  service: string;
  log: string;
  lookups?: readonly string[];
  /** The time since the first lookup of some of these names (default: none). */
  firstAgoMs?: ReadonlyMap<string, () => number>;
  dialled?: readonly string[];
  /** The search domains that its resolver tries before a name without a dot (default: none). */
  firstDomains?: readonly string[];
  /** Whether it has sent any packet towards another machine (default: false). */
  hasSentOut?: boolean;
  /** Whether it has ended with an error (default: false). */
  hasFailed?: boolean;
}>;

/** The host names and the addresses of the system itself. */
export type Inside = Readonly<{
  names: readonly string[];
  hasAddress(address: string, port: number): boolean;
  /** The addresses of the clients, which take no connection. A log names them for other reasons too, so only a dial counts (default: none). */
  guarded?: readonly string[];
}>;

/** Only the end of a log is searched. */
export const searchedLines = 200;

/** The target of a datagram, or of a connection that was given up before anybody looked. */
export const unseenAddress = 'an address outside of it';

const attemptsMax = 20;
const lineLengthMax = 2000;
const ipv4 = /(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?::\d+)?(?!\.?\w)/g;
/** Loopback, multicast and broadcast packets never leave the network. */
const ofNoMachine = /^(?:0|127|22[4-9]|23\d|255)\./;
/** A peer that runs gives none of these errors. */
const noHost =
  /no route to host|(?:network|host) is unreachable|E(?:HOST|NET)UNREACH|EAI_AGAIN|not known|name resolution|unknown.*host|host not found/i;
/** With a short timeout, Python gives up before it hears that no host answers. Its traceback names none. */
const endsInConnect = /\.connect\(.*\n(?: .*\n)?\S+: timed out\s*$/;
/** The ways in which C, Go, Java, Node, PostgreSQL, curl and shells name a host that they cannot resolve. */
const unresolved =
  /(?:ENOTFOUND|EAI_AGAIN|lookup|UnknownHostException:|host name|resolve(?: host:)?|bad address|getaddrinfo for) ["']?([\w.-]+)|(?<![\w.-])(?!getaddrinfo)([\w.-]+): (?:Name or service not known|Temporary failure in name)/;
/** Other programs quote the host, or give it with its port. The place in a source file looks the same. */
const mentioned =
  / ["']([\w-]+\.[\w.-]+)["':]|(?<![\w.-])([\w-]+\.[\w.-]+)(?<!\.(?:c|cc|cpp|go|java|[cm]?js|ts|php|py|rb|rs))[:/]\d/;

/** The attempts to reach another machine, without the secrets. Pure. */
export function blockedAttempts(
  traces: readonly ServiceTraces[],
  inside: Inside,
  secrets: Secrets = {},
): readonly SeenAttempt[] {
  const own = new Set(inside.names.map((name) => name.toLowerCase()));
  const isOutside = (target: string): boolean =>
    !ofNoMachine.test(target) && !inside.hasAddress(hostOf(target), Number(target.split(':')[1]));
  const attempts = traces.flatMap(
    ({
      service,
      log,
      lookups = [],
      dialled = [],
      firstDomains = [],
      firstAgoMs,
      hasSentOut = false,
      hasFailed = false,
    }): readonly SeenAttempt[] => {
      const lines = log.split('\n').map((line) => line.slice(0, lineLengthMax));
      const failures = lines.filter(isNetworkFailure).map((line) => failureIn(line, own));
      const isOfPeer = (name: string): boolean =>
        firstDomains.some(
          (domain) => name.endsWith(`.${domain}`) && own.has(name.slice(0, -domain.length - 1).toLowerCase()),
        );
      const names = outsideNames(
        [...lookups.filter((name) => !isOfPeer(name)), ...failures.flatMap((one) => one.name ?? [])],
        own,
      );
      const addresses = [
        ...dialled.filter((target) => isOutside(target) || inside.guarded?.includes(hostOf(target)) === true),
        ...failures.flatMap((one) => one.addresses).filter(isOutside),
      ];
      const hosts = Map.groupBy([...names, ...addresses], hostOf);
      const named = [...hosts.values()].map(([first = '']): SeenAttempt => {
        const ago = firstAgoMs?.get(first);
        return { service, target: hiddenSecrets(first, secrets), ...(ago !== undefined && { firstAgoMs: ago }) };
      });
      if (hasSentOut && addresses.length === 0) return [...named, { service, target: unseenAddress }];
      if (named.length > 0) return named;
      // A service that has ended is the likelier host.
      const mayBePeer = traces.some((other) => other.service !== service && other.hasFailed === true);
      const isNameless =
        failures.some((one) => one.isNameless) || (hasFailed && endsInConnect.test(log.slice(-lineLengthMax)));
      return !mayBePeer && isNameless ? [{ service, target: null }] : [];
    },
  );
  return attempts.slice(0, attemptsMax);
}

type Failure = Readonly<{ name?: string | undefined; addresses: readonly string[]; isNameless?: boolean }>;

/** The host in a line about a failure. `isNameless`: some host was missing, but the line does not say which. */
function failureIn(line: string, own: ReadonlySet<string>): Failure {
  const name = unresolved.exec(line)?.slice(1).join('');
  // The line of a failed lookup may have the address of a name server.
  if (name !== undefined) return { name, addresses: [] };
  const addresses = line.match(ipv4) ?? [];
  const isOfPeer = /::|:0:0:/.test(line) || line.split(/[^\w.-]+/).some((word) => own.has(word));
  if (addresses.length > 0 || isOfPeer || !noHost.test(line)) return { addresses };
  const other = mentioned.exec(line)?.slice(1).join('');
  return { name: other, addresses, isNameless: other === undefined };
}

/** Adds the attempts to the message of a refused start, once. */
export function explainRefusal(error: unknown, attempts: readonly BlockedAttempt[]): void {
  if (!(error instanceof UsageError) || attempts.length === 0 || error.message.includes(advice)) return;
  error.message = `${error.message.replace(/\.?$/, '.')} Note that ${blockedText(attempts)}. ${advice}`;
}

const advice =
  'Add what it needs to the system. To let the tests use the real thing, write "reachesOutside: true" in the definition, and do not simulate.';

/** A name without a dot is that of a service, and an open network would not resolve it either. */
function outsideNames(asked: readonly string[], own: ReadonlySet<string>): readonly string[] {
  const names = [...new Set(asked.map((name) => name.replace(/\.$/, '')))];
  // A resolver tries each name again with its search domains.
  const isRetry = (name: string): boolean => names.some((other) => name.startsWith(`${other}.`));
  const isLocal = (name: string): boolean =>
    own.has(name.toLowerCase()) || /\.(?:arpa|localhost|localdomain)$/.test(name);
  return names.filter((name) => /\.[a-z][\w-]*$/i.test(name) && !isLocal(name) && !isRetry(name));
}

function hostOf(target: string): string {
  return target.replace(/:\d+$/, '');
}
