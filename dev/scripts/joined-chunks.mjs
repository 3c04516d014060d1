/**
 * Rolldown makes a chunk for each set of commands that share code, and Node needs longer to load a file than to load the code in it.
 * This returns the option `codeSplitting` that makes one chunk for each of `steps`: the modules that a command imports one after the
 * other. A step gets all that it loads and that no earlier step has loaded, so the new chunks cannot import each other in a cycle.
 *
 * `chunks` is the output of a build without the option. Only that shows which re-exported modules a step uses.
 * @throws if a step is in no chunk
 */
export function joinedChunks(chunks, steps) {
  const byFile = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const stepOfModule = new Map();
  for (const [name, source] of Object.entries(steps)) {
    const first = chunks.find(({ moduleIds }) => moduleIds.includes(source));
    if (first === undefined) throw new Error(`${source} is in no bundle.`);
    const loaded = new Set([first]);
    for (const { imports, moduleIds } of loaded) {
      for (const file of imports) if (byFile.has(file)) loaded.add(byFile.get(file));
      for (const id of moduleIds) if (!stepOfModule.has(id)) stepOfModule.set(id, name);
    }
  }
  return {
    includeDependenciesRecursively: false,
    groups: Object.keys(steps).map((name) => ({ name, test: (id) => stepOfModule.get(id) === name })),
  };
}
