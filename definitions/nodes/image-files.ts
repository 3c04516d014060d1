/** Which files tell one build of an image from another. All do, except for the kinds that are listed here. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isFolder, isResults, isSource } from './program-files.ts';

/** What tools leave in an image, and what differs with each build from the same sources. */
const leftOvers: readonly RegExp[] = [
  // Logs
  /^\/var\/log\/|\.log$/,
  // Caches
  /^\/var\/cache\/|^\/etc\/ld\.so\.cache$|\/\.wget-hsts$/,
  /\/(?:\.cache|\.npm|\.git|\.gradle|__pycache__|hsperfdata_[^/]*|(?:node|v8)-compile-cache[^/]*)\//,
  // The records of package managers
  /^\/var\/lib\/(?:apt|dpkg|ucf|rpm|dnf|yum|pacman)\/|^(?:\/usr)?\/lib\/(?:apk\/db|sysimage)\//,
  /\/(?:_remote\.repositories|resolver-status\.properties|\.modules\.yaml|\.global-cache)$|\.lastUpdated$/,
  /\/\.?cargo\/registry\/index\/|\/pkg\/mod\/cache\//,
  // The dates, ids and keys that the installation of a package makes
  /^\/etc\/(?:shadow-?$|ssh\/ssh_host_|ssl\/certs\/java\/|ssl\/\w+\/ssl-cert-snakeoil)|\/machine-id$/,
];

/** Whether the file at an absolute path of an image counts. A program can have any name and any mode. */
export function countsInImage(path: string): boolean {
  return !leftOvers.some((names) => names.test(path));
}

/** What lies beside sources without being one. Regression tests and suites are YAML, and a name without an extension is mostly data. */
const strays: readonly RegExp[] = [
  // Documents and pictures
  /\.(?:mdx?|markdown|rst|adoc|txt|pdf|html?|svg|png|jpe?g|gif|webp|ico|drawio|mp4|docx?)$|^(?:README|LICEN[CS]E)/i,
  // Tests, results and logs
  /\.(?:ya?ml|(?:nd)?json[cl]?|xml|edn|[ct]sv|sarif|out|err|prof|lcov|pcap(?:ng)?|tar|t?gz|zip|zst|xz)$|\.log(?:\.|$)/i,
  // The data of programs
  /\.(?:db|sqlite3?|dat|data|bin|wal|journal|snap|snapshot|sst|ldb|[mr]db|aof|idx|index|pid|sock)(?:-\w+)?$|^[^.]*$|^\d|\.\d+$/i,
  // What editors and compilers leave
  /\.(?:tmp|bak|old|orig|rej|swp|[od]|pyc|tsbuildinfo)$|~$/,
];

/** The files of build tools, whose names look like those of strays. */
const manifest =
  /^(?:CMakeLists|conanfile|requirements.*|constraints)\.txt$|[.-]lock\.(?:json|ya?ml)$|^(?:[tj]sconfig.*|composer|deno|vcpkg|global|CMakePresets|npm-shrinkwrap)\.jsonc?$|^(?:pnpm-workspace|pubspec|stack|package|shard)\.ya?ml$|^(?:build\.xml|deps\.edn|BUILD|WORKSPACE|\w+file)$/;

/** Whether a file or a folder counts that lies in `top`, a folder that a Dockerfile copies or mounts. */
export function countsInContext(path: string, top: string): boolean {
  const name = basename(path);
  if (name.startsWith('.') || name === 'node_modules') return false;
  if (isFolder(path)) return !isResults(path) && !isOutput(path);
  if (isSource(path)) return true;
  if (/\/docs?\//.test(path.slice(top.length))) return false;
  return manifest.test(name) || !strays.some((names) => names.test(name));
}

/** The name of a folder does not tell, because a package of sources may have the same. */
function isOutput(folder: string): boolean {
  const has = (name: string): boolean => existsSync(join(folder, name));
  const isBeside = (name: string): boolean => existsSync(join(dirname(folder), name));
  if (basename(folder) === 'store') return ['latest', 'hunts', 'nights'].some(has);
  if (basename(folder) === 'target')
    return ['Cargo.toml', 'pom.xml', 'build.sbt', 'project.clj', 'deps.edn'].some(isBeside);
  return ['pyvenv.cfg', 'CACHEDIR.TAG', 'CMakeCache.txt'].some(has);
}
