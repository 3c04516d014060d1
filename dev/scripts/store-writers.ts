/** Only `harness/stored` writes into a store, because its door masks secrets. These are the other files that may write at all. */
const writers: Readonly<Record<string, readonly string[]>> = {
  'the door, and what it is made of': ['harness/stored/', 'foundation/'],
  'programs of their own, which cannot import the door': [
    'simulator/',
    'cluster-node/adapters/',
    'harness/cluster/docker/holder/',
  ],
  'logs, histories and the files of nodes, which are hidden piece by piece with all secrets of their run': [
    'harness/cluster/compose/external-node.ts',
    'harness/cluster/docker/saved-output.ts',
    'harness/cluster/process/spawn-node.ts',
    'harness/cluster/node-folders.ts',
    'harness/run/clients/recorder.ts',
  ],
  'the list of runs, which appends to an open file what it has read from the store': ['harness/report/run-list.ts'],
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
  'caches, private and temporary folders, sockets, and the disks of nodes': [
    'cli/check-standard-input.ts',
    'harness/cluster/docker/builds/',
    'harness/cluster/docker/controller/consent.ts',
    'harness/cluster/docker/followed-output.ts',
    'harness/cluster/docker/sdk-library-mount.ts',
    'harness/cluster/images/',
    'harness/cluster/injectors/',
    'harness/cluster/left-overs/private-folder.ts',
    'harness/cluster/prepared-command.ts',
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
const ofFoundation = /^(?:writeJson|replaceFile|(?:write|append)Essential|copyMasked(?:File)?|MaskedWriter)$/;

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
