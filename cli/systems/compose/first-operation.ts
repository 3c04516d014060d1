import { healthRequest } from './health-request.ts';
import { passedPath } from './passed-path.ts';
import { kindOf, webPorts } from './service-kinds.ts';
import type { StackService } from './stack-service.ts';
import { writtenPath } from './written-path.ts';

/** A `GET` that shows whether a service serves. `source` and `guesses` say how it was found. */
export type Probe = Readonly<{ port: number; path: string; source: string; guesses: readonly string[] }>;

export type FirstOperation = Probe & Readonly<{ service: StackService }>;

/** The service that gets the clients, and their request. Null: no service seems to speak HTTP. `services`: one of each role. */
export function firstOperation(services: readonly StackService[], secrets: readonly string[]): FirstOperation | null {
  const candidates = services.flatMap((service) => {
    const probe = healthProbe(service, secrets) ?? portProbe(service);
    return probe === null ? [] : { ...probe, service };
  });
  const [best, next] = candidates.toSorted((one, other) => rank(other, services) - rank(one, services));
  if (best === undefined) return null;
  const { service } = best;
  const rivals = candidates
    .filter((one) => one !== best && kindOf(one.service) !== 'store')
    .map((one) => one.service.name);
  const choice = rivals.length === 0 ? [] : [`the clients go to ${service.name}, and not to ${rivals.join(' or ')}.`];
  const prefix = frontPath(service, services);
  if (prefix === null) return { ...best, guesses: [...choice, ...best.guesses] };
  // A proxy often answers its own health check, which then shows nothing about the services behind it.
  const behind = next !== undefined && kindOf(next.service) === 'app' ? healthProbe(next.service, secrets) : null;
  const { path = '/' } = behind ?? {};
  const whole = writtenPath(path.startsWith(prefix) ? path : `${prefix.replace(/\/$/, '')}${path}`, secrets);
  return {
    service,
    port: webPorts(service)[0] ?? best.port,
    path: whole,
    source: behind === null ? `a port of ${service.name}` : `the health check of ${next?.service.name}`,
    guesses: [`${service.name} passes GET ${whole} on to your application.`],
  };
}

/** The request of the health check of a service; null: it has no such check. */
export function healthProbe(service: StackService, secrets: readonly string[]): Probe | null {
  const request = healthRequest(service);
  const port = request?.port ?? webPorts(service)[0];
  if (request === null || port === undefined) return null;
  const { name } = service;
  const path = writtenPath(request.path, secrets);
  const guesses = [
    ...(request.port === null ? [`the health check of ${name} asks port ${port}.`] : []),
    ...(path === request.path
      ? []
      : [`GET ${path} can stand for the health check of ${name}, whose address may hold a secret or a variable.`]),
  ];
  return { port, path, source: `the health check of ${name}`, guesses };
}

function portProbe(service: StackService): Probe | null {
  const { name, published } = service;
  const [port] = webPorts(service);
  if (port === undefined || kindOf(service) === 'store') return null;
  const source = `${published.includes(port) ? 'a published' : 'an exposed'} port of ${name}`;
  return { port, path: '/', source, guesses: [`${name} speaks HTTP on port ${port}.`] };
}

/** The path that a proxy passes on to other services; null: it is no such proxy. */
function frontPath(service: StackService, all: readonly StackService[]): string | null {
  return kindOf(service) === 'proxy' && all.length > 1 ? passedPath(service) : null;
}

/** The request should enter where those of users do, and reach as many services as possible. */
function rank({ service, port }: FirstOperation, all: readonly StackService[]): number {
  const kind = kindOf(service);
  const isPublished = service.published.length > 0;
  const signs = [
    isPublished && frontPath(service, all) !== null,
    kind === 'app',
    kind !== 'store',
    isPublished,
    !all.some((other) => kindOf(other) === 'app' && other.given.depends_on?.[service.name] !== undefined),
    healthRequest(service) !== null,
    Object.keys(service.given.depends_on ?? {}).length > 0,
    service.published.includes(port),
  ];
  return signs.reduce((sum, sign) => 2 * sum + Number(sign), 0);
}
