/** Logins are kept among the secrets of a run. So they are hidden and never stored, and the controller of a simulation gets them. */
import { foundSecrets, type Secrets } from '#foundation';
import type { Login } from './bundled-client.ts';

/** `names`: those of services and images. A password that is also such a name is hidden only where it stands as a password. */
export function loginSecrets(logins: readonly Login[], names: readonly string[]): Secrets {
  const known = [...names, ...logins.flatMap(({ user = '', database = '' }) => [user, database])];
  const entries = logins.flatMap((login, index) =>
    Object.entries(login).flatMap(([field, value]) => {
      if (value === undefined || value === '') return [];
      const name = nameOf(index, field);
      return [[name, foundSecrets({ variables: [[name, value]], names: known })[name] ?? { value, kind: 'public' }]];
    }),
  );
  return Object.fromEntries(entries);
}

export function loginsIn(secrets: Secrets, count: number): readonly Login[] {
  return Array.from({ length: count }, (_, index) => {
    const [user, password, database] = ['user', 'password', 'database'].map((field) => {
      const secret = secrets[nameOf(index, field)];
      return typeof secret === 'object' ? secret.value : secret;
    });
    return { user, password, database };
  });
}

function nameOf(index: number, field: string): string {
  return `LOGIN_${index + 1}_${field.toUpperCase()}`;
}
