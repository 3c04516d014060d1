/** The words for attempts to leave the closed network of a run, which the start and the judge share. */

const shownMax = 3;

/** A clause. `target` null: it is not known. */
export function blockedText(attempts: readonly Readonly<{ service: string; target: string | null }>[]): string {
  const parts = [...Map.groupBy(attempts, ({ target }) => target ?? 'a host that its log does not name')].map(
    ([target, all]) => `${all.map(({ service }) => service).join(', ')} tried to reach ${target}`,
  );
  const more = parts.length > shownMax ? ', among others' : '';
  return `the network of a run is closed, and ${parts.slice(0, shownMax).join(', and ')}${more}`;
}

/** Whether a line says that a connection or the lookup of a name has failed. */
export function isNetworkFailure(line: string): boolean {
  return /no route to host|unreach|timed ?out|timeout(?! ?[=:]? ?\d)|connection refused|ECONNREFUSED|ENOTFOUND|EAI_AGAIN|no such host|server misbehaving|unknown(?: \w+){0,2} ?host|host not found|not known|name resolution|(?:not|to) resolve|bad address/i.test(
    line,
  );
}
