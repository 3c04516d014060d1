/** Which files tell one build of an image from another. All do, except for the kinds that are listed here. */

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
