/**
 * Prints a warning once for each command. Its child processes load the same files again, so the warnings
 * so far are kept in an environment variable. There `all` stands for every warning.
 */
export function warnOnce(place: string, message: string): void {
  const line = `${place}: ${message}`;
  const earlier = process.env['BALLOTPROOF_WARNED'] ?? '\n';
  if (earlier === 'all' || earlier.includes(`\n${line}\n`)) return;
  process.env['BALLOTPROOF_WARNED'] = `${earlier}${line}\n`;
  process.stderr.write(`warning: ${line}\n`);
}
