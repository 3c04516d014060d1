import { invariant, scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';

/** A shell line that ends a start if `program` is missing. `source`: where it comes from, such as `the Debian package etcd-server`. */
export function requireProgram(program: string, source: string): string {
  return `command -v ${program} >/dev/null || ${giveUp(`${program} is not on PATH; install ${source}`)}`;
}

/** A shell command that ends a start. The error of the run quotes `problem` from the log. */
export function giveUp(problem: string): string {
  return `{ echo ${scriptQuoted(`${problem}, or use --environment docker.`)}; exit 127; }`;
}

/** The port with this name on which a local node has to listen. It may differ between starts. */
export function listeningPort({ namedPorts }: LocalNode, portName: string): number {
  const port = namedPorts?.[portName];
  invariant(port !== undefined, 'the definition has the port in "ports"', { portName });
  return port;
}

/** The `host:port` at which all nodes reach the port with this name of `node`. It is the same for all starts. */
export function advertisedAddress({ advertised, name }: LocalNode, portName: string, node: string = name): string {
  const address = advertised?.[portName]?.[node];
  invariant(address !== undefined, 'the definition has the port in "ports"', { portName, node });
  return address;
}

/** A shell command that writes `lines` to `file` without starting a program. */
export function writeLines(file: string, lines: readonly string[]): string {
  return `printf '%s\\n' ${lines.map(scriptQuoted).join(' ')} >${file}`;
}
