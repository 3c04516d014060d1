import { kernelArchitecture } from '#foundation';

const libraries = `"$BALLOTPROOF_UNPACKED"/usr/lib/${kernelArchitecture(process.arch)}-linux-gnu`;
const loader = process.arch === 'arm64' ? 'ld-linux-aarch64.so.1' : 'ld-linux-x86-64.so.2';

/**
 * The shell words that start the program at `path` in an unpacked Debian version. That may need a newer C library than this machine has, so
 * it runs with the loader and the libraries of its own release. `versions` has to name their packages.
 */
export function unpackedProgram(path: string): string {
  return `${libraries}/${loader} --library-path ${libraries} "$BALLOTPROOF_UNPACKED"${path}`;
}
