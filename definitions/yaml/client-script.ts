/** Escaped and quoted text, substitutions, and the `&` of a redirection. */
const inert = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|`[^`]*`|\$\([^()]*\)|[<>]&/g;
/** An assignment, or a word that only the shell knows and that can run a program. */
const shellStart = /^(?:\w+=|(?:exec|eval|command|\.|!)\s)/;

/**
 * The shell script of a client program. A single program replaces the shell, so its exit is reported as it was. After any other command,
 * the shell ends what that has left in the background, because the controller may be dead by then.
 */
export function clientScript(command: string): string {
  const bare = command.trim().replaceAll(inert, '_');
  if (!/[;&(\n]|\|\|/.test(bare) && !shellStart.test(bare)) return `exec ${command.trimStart()}`;
  return `( ${command}\n); status=$?; trap '' TERM; kill 0; exit $status`;
}
