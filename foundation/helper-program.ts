/**
 * The programs of this machine that Ballotproof starts for simulations, besides Node and /bin/sh, each with its Debian package. Workers on
 * Kubernetes get exactly these, so code that a simulated hunt runs takes each name from `helperProgram`.
 */
export const helperPrograms = {
  addr2line: 'binutils',
  chmod: 'coreutils',
  cp: 'coreutils',
  du: 'coreutils',
  javac: 'default-jdk-headless',
  objdump: 'binutils',
  readelf: 'binutils',
  rm: 'coreutils',
  sleep: 'coreutils',
  tar: 'tar',
  unshare: 'util-linux',
} as const;

/** The name under which a listed program is started. A name that is not listed does not compile. */
export function helperProgram(name: keyof typeof helperPrograms): string {
  return name;
}
