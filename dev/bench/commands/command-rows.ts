import { join } from 'node:path';
import { filledStore, historyFile, repository, testFile, tinyRun } from './command-inputs.ts';
import { root, type Workshop } from './workshop.ts';

export type CommandRow = Readonly<{
  /** It begins with the command, or with `library`. */
  name: string;
  /** The usual size, in `unit`. */
  size: number;
  unit: string;
  /** The exit status of a command that has done its work (default: 0). */
  status?: number;
  /** Makes the inputs, which is not measured, and returns the arguments of `Workshop.measure`. */
  words(size: number, workshop: Workshop): Promise<readonly string[]> | readonly string[];
}>;

/** The commands without a row, and why. */
export const withoutSize: Readonly<Record<string, string>> = {
  nightly: 'it calls "run" and "hunt" until its time limit. "npm run bench -- night" shows whether they get slower.',
  list: 'it prints a fixed text.',
  doctor: 'it makes the same checks of the machine each time.',
  findings: 'it prints a fixed list, or calls "run" until the time limit of a finding.',
};

const library = join(import.meta.dirname, 'library-call.mjs');
const split = (text: string): readonly string[] => text.split(' ');
const simulated = { size: 5, unit: 'simulated s' } as const;
const validRun = (seconds: number, at: Workshop): Promise<string> => at.storedRun(tinyRun(seconds, at));
const failedRun = (seconds: number, at: Workshop): Promise<string> => at.storedRun(tinyRun(seconds, at, true));
/** Majorities, with `more` nodes in phase 1. */
const majorities = (nodes: number, more = 0): string => {
  const majority = Math.floor(nodes / 2) + 1;
  return `${nodes}/${majority + more}/${majority}`;
};

export const commandRows: readonly CommandRow[] = [
  {
    name: 'systems check',
    size: 3,
    unit: 'nodes',
    words: (nodes, at) => {
      const system = JSON.stringify(join(root, 'dev/bench/idle-system.mjs'));
      const path = at.file('idle.mjs', `import idle from ${system};\nexport default { ...idle, nodes: ${nodes} };\n`);
      return ['systems', 'check', path, '--environment', 'process'];
    },
  },
  { name: 'run, simulated', ...simulated, words: (seconds, at) => tinyRun(seconds, at) },
  { name: 'run, with a violation', ...simulated, status: 1, words: (seconds, at) => tinyRun(seconds, at, true) },
  {
    name: 'run, built-in node',
    ...simulated,
    words: (seconds) => split(`run register --environment sim --nemesis-interval 1.5 --time-limit ${seconds} --seed 1`),
  },
  {
    name: 'run, processes',
    size: 3,
    unit: 'nodes',
    words: (nodes) => [
      ...split(`run register --environment process --nemesis none --time-limit 3 --seed 1 --nodes ${nodes} --system`),
      join(root, 'dev/bench/idle-system.mjs'),
    ],
  },
  {
    name: 'run, in a full store',
    size: 100,
    unit: 'stored runs',
    words: async (runs, at) => [...tinyRun(4, at), '--store', await filledStore(runs, at)],
  },
  {
    name: 'hunt, simulated',
    size: 1,
    unit: 'seed',
    words: (seeds, at) => [...split(`hunt --environment sim --seed 1 --seeds ${seeds} --system`), at.tinyStore()],
  },
  { name: 'hunt, built-in node', size: 10, unit: 'seeds', words: (seeds) => split(`hunt --seed 1 --seeds ${seeds}`) },
  { name: 'replay', ...simulated, status: 1, words: async (seconds, at) => ['replay', await failedRun(seconds, at)] },
  {
    name: 'replay --messages',
    ...simulated,
    status: 1,
    words: async (seconds, at) => ['replay', await failedRun(seconds, at), '--messages'],
  },
  { name: 'shrink', ...simulated, status: 1, words: async (seconds, at) => ['shrink', await failedRun(seconds, at)] },
  {
    name: 'retest',
    size: 2,
    unit: 'seeds',
    words: (seeds, at) => ['retest', testFile(at.tinyStore(), at), '--seeds', String(seeds)],
  },
  {
    name: 'bisect',
    size: 10,
    unit: 'commits',
    words: (commits, at) => ['bisect', testFile(repository(commits, at), at)],
  },
  { name: 'export', ...simulated, words: async (seconds, at) => ['export', await failedRun(seconds, at)] },
  {
    name: 'maelstrom test',
    ...simulated,
    words: (seconds) => [
      ...split(`maelstrom test -w broadcast --node-count 3 --rate 10 --time-limit ${seconds} --seed 1 --bin`),
      join(root, 'definitions/maelstrom/testing/node.py'),
    ],
  },
  { name: 'check, a run', ...simulated, words: async (seconds, at) => ['check', await validRun(seconds, at)] },
  { name: 'check, a file', size: 20_000, unit: 'operations', words: (ops, at) => ['check', historyFile(ops, at)] },
  {
    name: 'compare',
    ...simulated,
    words: async (seconds, at) => ['compare', await validRun(seconds, at), await failedRun(seconds, at)],
  },
  { name: 'quorum check', size: 3, unit: 'nodes', words: (nodes) => ['quorum', 'check', majorities(nodes)] },
  {
    name: 'quorum check, weights',
    size: 3,
    unit: 'nodes',
    words: (nodes, at) => {
      const weights = Object.fromEntries(Array.from({ length: nodes }, (_, node) => [`n${node + 1}`, 1 + (node % 3)]));
      const quorums = { system: 'weighted', weights, phase1: nodes + 1, classic: nodes + 1 };
      return ['quorum', 'check', at.file('weights.json', JSON.stringify(quorums))];
    },
  },
  { name: 'quorum list', size: 3, unit: 'nodes', words: (nodes) => ['quorum', 'list', String(nodes)] },
  {
    name: 'quorum compare',
    size: 3,
    unit: 'nodes',
    words: (nodes) => ['quorum', 'compare', majorities(nodes), majorities(nodes, 1)],
  },
  {
    name: 'clean',
    size: 100,
    unit: 'stored runs',
    words: async (runs, at) => ['clean', '--store', await filledStore(runs, at)],
  },
  {
    name: 'library runTest',
    ...simulated,
    words: (seconds, at) => [library, 'runTest', at.tinyStore(), `${seconds}s`],
  },
  {
    name: 'library checkHistory',
    size: 20_000,
    unit: 'operations',
    words: (ops, at) => [library, 'checkHistory', historyFile(ops, at)],
  },
  {
    name: 'library checkChange',
    size: 3,
    unit: 'nodes',
    words: (nodes) => [library, 'checkChange', majorities(nodes), majorities(nodes, 1)],
  },
  { name: 'library paretoSettings', size: 3, unit: 'nodes', words: (n) => [library, 'paretoSettings', String(n)] },
];
