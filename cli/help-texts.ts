import { environmentNames } from '#harness/plan';

/** The exit statuses of the commands that give a verdict. */
export const exitStatuses = '0 valid, 1 invalid, 2 unknown, 254 wrong usage, 255 internal error';

/** The units that options accept. */
export const unitsHelp =
  'Times take units (500ms, 90s, 2m, 1h30m, 1d), and so do counts (10k, 2M) and sizes (1k and 1KB are 1024 bytes).';

export const storeDefault = 'store';
export const storeHelp = 'the results folder';
export const jsonHelp = 'print the result as JSON';

/** The heading of the commands and options that a user's own system does not need. It is the last one of `--help-all`. */
export const builtInHeading = 'Built-in node:';

export const clusterHeading = 'Kubernetes:';

/** Every command takes these options. */
export const clusterOptionHelps: readonly (readonly [flag: string, help: string])[] = [
  ['--namespace <name>', 'namespace for the pods'],
  ['--context <name>', 'context of your kubeconfig (default: the current one)'],
  ['--registry <name>', 'registry to push the images to (default: the hosts already have them)'],
  ['--base-image <name>', 'Debian image with the programs that the clients and "process" need'],
];

export const clusterHelp = 'Kubernetes needs --namespace; "ballotproof --help-all" has its other options.';

/** Examples that several helps begin with. The hunt finds a violation. */
export const exampleSystem = 'examples/systems/my-kv-process.yaml --environment sim';
export const exampleHunt = 'hunt --system examples/systems/cached-kv.yaml --environment sim --seed 1';

/** The parser of an option that can be given several times. */
export function collected(given: string, before: readonly string[] = []): readonly string[] {
  return [...before, given];
}

/** Help for `--environment` in commands that start real nodes by default. */
export const environmentHelp: string = `${environmentNames.join(', ')} (default: docker if it is running, else process)`;

/** Joins words with commas and wraps them into indented lines of at most 80 characters. */
export function inLines(words: readonly string[], indent = 2): string {
  const lines: string[] = [];
  for (const [place, word] of words.entries()) {
    const text = place === words.length - 1 ? word : `${word},`;
    const last = lines.at(-1);
    if (last === undefined || last.length + text.length >= 80) lines.push(`${' '.repeat(indent)}${text}`);
    else lines[lines.length - 1] = `${last} ${text}`;
  }
  return lines.join('\n');
}

export const sizesNote =
  'In N/L/R/F, N is the number of nodes. A leader change needs L of them, a classic round R, and a fast round F. F is optional.';
