/** Architectures have Node's names, such as `x64` and `arm64`. Other programs and people use other names. */

/** For sentences. */
export function architectureText(architecture: string): string {
  return architecture === 'x64' ? 'x86-64' : architecture;
}

/** The name in images, in Docker and in Kubernetes. */
export function imageArchitecture(architecture: string): string {
  return architecture === 'x64' ? 'amd64' : architecture;
}

/** The name that `uname -m` prints on Linux. */
export function kernelArchitecture(architecture: string): string {
  return { x64: 'x86_64', arm64: 'aarch64' }[architecture] ?? architecture;
}
