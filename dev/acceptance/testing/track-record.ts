import { findings } from '#systems';

/** The names of the new bugs and the real bugs that run in this environment. */
export function trackRecord(environment: 'sim' | 'docker'): readonly string[] {
  return findings
    .filter(({ kind }) => kind === 'new bug' || kind === 'real bug')
    .filter(({ options }) => (options['environment'] === 'sim') === (environment === 'sim'))
    .map(({ name }) => name);
}
