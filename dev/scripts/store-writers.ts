/** Only `harness/stored` writes into a store, because its door masks secrets. These are the other files that may write at all. */
const writers: Readonly<Record<string, readonly string[]>> = {
  'the door, and what it is made of': ['harness/stored/', 'foundation/'],
  'the simulator, a program below the harness, which masks logs, captures and data with the functions of the door': [
    'simulator/',
  ],
  'programs that run as a node or beside it, and write into its own folder': [
    'cluster-node/adapters/',
    'harness/cluster/docker/holder/',
  ],
  'files that the user names, and the terminal': [
    'checker/history/write-table.ts',
    'cli/explanation-files.ts',
    'cli/explore.ts',
    'cli/guard/',
    'cli/quorum/',
    'cli/systems/',
    'cli/try-cluster.ts',
    'cluster-node/simulator/commands/diagram/',
    'cluster-node/simulator/mutants/',
    'definitions/marks/kept-secrets.ts',
    'harness/search/export/',
  ],
  'caches, private and temporary folders, pipes, sockets, and the disks of nodes': [
    'cli/check-standard-input.ts',
    'harness/cluster/docker/builds/',
    'harness/cluster/docker/controller/consent.ts',
    'harness/cluster/docker/followed-output.ts',
    'harness/cluster/docker/sdk-library-mount.ts',
    'harness/cluster/images/',
    'harness/cluster/injectors/',
    'harness/cluster/left-overs/private-folder.ts',
    'harness/cluster/prepared-command.ts',
    'harness/cluster/process/new-pipe.ts',
    'harness/cluster/process/socket-lookup.ts',
    'harness/cluster/simulated/debian-unpack.ts',
    'harness/cluster/user-cache.ts',
    'harness/coverage/cached-blocks.ts',
    'harness/nightly/commit-search/adapters/',
    'harness/search/workers/worker-files.ts',
  ],
  'tools and examples': ['dev/', 'examples/', 'testdata/'],
};

const ofNode = /^(?:writeFile|appendFile|createWriteStream|copyFile|cp|writev?)(?:Sync)?$|^(?:promises|default)$/;
const ofFoundation = /^(?:writeJson|replaceFile|(?:write|append)Essential|copyMasked(?:File)?|MaskedWriter|hiddenLog)$/;

/** The ways in which a source file writes past the door, one line each. `path` is relative to the project's directory. */
export function forbiddenWrites(path: string, source: string): readonly string[] {
  const mayWrite = Object.values(writers).some((starts) => starts.some((start) => path.startsWith(start)));
  if (mayWrite || /\.test\.ts$|(?:^|\/)testing\/|^[^/]*$/.test(path)) return [];
  const imports = source.matchAll(/^(?:import|export) (?!type )([^;']*) from '(node:fs(?:\/promises)?|#foundation)'/gm);
  const names = Array.from(imports).flatMap(([, clause = '', from]) =>
    clause.startsWith('{')
      ? (clause.match(/\w+/g) ?? []).filter((name) => (from === '#foundation' ? ofFoundation : ofNode).test(name))
      : [`all of ${from}`],
  );
  const opened = source.match(/(?<![\w.#])open(?:Sync)?\([^;\n]*(?:'(?:[wa]x?\+?|r\+)'|O_WRONLY|O_RDWR)/g) ?? [];
  return [...names, ...opened].map(
    (way) => `${path}: ${way}: use the door of #harness/stored, or list the file in dev/scripts/store-writers.ts`,
  );
}
