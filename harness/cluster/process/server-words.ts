/** Names how the servers of a node were started, whatever command has led to them. Pure. */
import { hash } from 'node:crypto';
import { posix } from 'node:path';

/** `folder`: its working directory. `words`: its arguments; null: it has overwritten them with a title. */
export type SeenServer = Readonly<{ program: string; folder: string; words: readonly string[] | null }>;

/** The ports and addresses that change from run to run. */
const ofOneRun = /\b\d{5}\b|\b\d+(?:\.\d+){3}\b/g;
const folders = /[^\s=,]*\//g;
const script = /\.(?:[cm]?[jt]s|py|rb|php|pl|lua|jar)$/;
/** The arguments may have a secret, which so few digits do not give away. */
const hashLength = 4;

/** The files of a local server are compared one by one. Those of an image are not, so there the paths count. */
export function serverWords(servers: readonly SeenServer[], { isInImage }: Readonly<{ isInImage: boolean }>): string {
  const lines = servers.map((server) =>
    (isInImage ? withPaths(server).join(' ') : (server.words ?? []).join(' ').replaceAll(folders, '')).replaceAll(
      ofOneRun,
      '',
    ),
  );
  return hash('sha256', [...new Set(lines)].toSorted().join('\n')).slice(0, hashLength);
}

/** Without a script, the working directory may choose the code. */
function withPaths({ program, folder, words }: SeenServer): readonly string[] {
  const whole = (words ?? []).map((word) => (script.test(word) ? posix.resolve('/', folder, word) : word));
  return [program, ...whole, ...(whole.some((word) => script.test(word)) ? [] : [folder])];
}
