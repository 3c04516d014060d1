import type { StackService } from '#harness/cluster';

/** `port` null: the check takes it from a variable that the Compose file does not set. `path` may have such variables too. */
export type HealthRequest = Readonly<{ port: number | null; path: string }>;

/** Stands for the value of a variable that is not known. */
const unknown = '$?';

/** A variable as a shell, Node and Python write it, perhaps with a default. */
const variableForms = [
  /(?:["'`]\s*\+\s*\(?|\$\{)\s*process\.env\.(\w+)(?:\s*(?:\|\||\?\?)\s*["']?(\w+)["']?)?\s*(?:\}|\)?\s*\+\s*["'`]|\)?)/g,
  /(?:["']\s*\+\s*|\{)os\.(?:environ\[|environ\.get\(|getenv\()["'](\w+)["'](?:,\s*["']?(\w+)["']?)?[\])](?:\}|\s*\+\s*["'])?/g,
  /\$\{(\w+)(?::?-([^}]*))?\}/g,
  /\$(\w+)()/g,
];

/** The request for plain HTTP that the health check of a service sends to that service; null: it sends none. */
export function healthRequest({ name, given, health, variables }: StackService): HealthRequest | null {
  const command = variableForms.reduce(
    (text, form) => text.replaceAll(form, (_, key: string, usual?: string) => variables[key] || usual || unknown),
    health.replaceAll(/\$\(hostname[^)]*\)|`hostname[^`]*`|\$\{?HOSTNAME\}?/g, 'localhost'),
  );
  const own = ['localhost', '127.0.0.1', '0.0.0.0', '[::1]', unknown, name, given['hostname'], given.container_name];
  // curl and wget need no scheme.
  const start = /\b(?:curl|wget)\b/.test(command) ? String.raw`(?:http://|(?<=[\s"']))` : 'http://';
  const url = String.raw`${start}(?:[^\s/@"']+@)?(\[::1\]|\$\?|[\w.-]+)(?::(\d+|\$\?))?(/[^\s"'\x60|;)\\]*)?(?![\w:])`;
  for (const [text, host, port = '80', path = '/'] of command.matchAll(new RegExp(url, 'g'))) {
    const isAddress = text !== host || /^(?:localhost|[\d.]+)$/.test(text);
    if (own.includes(host) && isAddress)
      return { port: port === unknown ? null : Number(port), path: path.replace(/&&.*|#.*/, '') };
  }
  const [, port] = /require\(["'](?:node:)?http["']\).*\bport:\s*["']?(\d+)/s.exec(command) ?? [];
  return port === undefined ? null : { port: Number(port), path: /\bpath:\s*["']([^"']+)/.exec(command)?.[1] ?? '/' };
}
