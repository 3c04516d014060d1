import { parse } from 'yaml';
import { visibleText } from '#foundation';
import type { Draft, DraftRole } from './draft.ts';
import type { Probe } from './first-operation.ts';

export const missingOperationText: string =
  'No service seems to speak HTTP, so give a role "clients: true", and add "operations" with a request or a "client" program.';

/** A healthy service may answer with a redirect, or with 401 or 404. */
const statusBelow = 500;
const startSecondsDefault = 60;

/** The text of a definition. `compose` and `schema`: paths from its folder. */
export function definitionText(
  draft: Draft,
  { compose, schema }: Readonly<{ compose: string; schema: string }>,
): string {
  const { profiles, roles, operation, startSeconds, notes, guesses } = draft;
  const front = roles.find(({ servesClients }) => servesClients)?.name ?? roles[0]?.name;
  const lines = [
    `# yaml-language-server: $schema=${schema}`,
    '# A system for Ballotproof to test. In its package, docs/containers.md explains this file, and docs/reference/keys.md has all keys.',
    ...[...notes, ...guesses.map((guess) => `GUESSED: ${guess}`)].map((note) => `# ${visibleText(note)}`),
    `compose: ${scalar(compose.startsWith('../') ? compose : `./${compose}`)}`,
    ...(profiles.length === 0 ? [] : [`profiles: ${list(profiles)}`]),
    '# Each role gets faults. An exit is a violation, unless the role has "restart", as its service does.',
    'roles:',
    ...roles.flatMap(roleLines),
    ...(startSeconds === 0 ? [] : [`startSeconds: ${startSeconds + startSecondsDefault}`]),
    '# A service that does not serve again within 20 s after the last fault is a violation.',
    'promisesRecovery: true',
    'load: { rate: 10 }',
    ...(operation === null
      ? [
          `# CHANGE: ${missingOperationText}`,
          '# docs/client-programs.md has the protocol of such a program.',
          '# client: python3 client.py {address} {port}',
          '# operations:',
          '#   order: { value: "{unique}" }',
        ]
      : [
          '# A service may refuse requests for a host name that it does not know.',
          'headers: { Host: localhost }',
          'operations:',
          `  probe: { ${request(operation)}, read: true }`,
          '  # CHANGE: add the requests of your users. {unique} is a new number each time.',
          '  # order: POST /orders {"id":{unique}}',
        ]),
    '# CHANGE: add a check of your data, which runs after all faults. It prints a line for each violation, and then exits with status 1.',
    '# docs/own-workloads.md has an example.',
    `# eventually: python3 check.py {${front}} {history}`,
  ];
  return `${lines.join('\n')}\n`;
}

function roleLines({ name, services, servesClients, restart, ready }: DraftRole): readonly string[] {
  const keys = [
    ...(services.join() === name ? [] : [`services: ${list(services)}`]),
    ...(servesClients ? ['clients: true'] : []),
    ...(ready === null ? [] : [`port: ${ready.port}`, `ready: { ${request(ready)} }`]),
    ...(restart === null ? [] : [`restart: ${restart}`]),
  ];
  return [`  ${scalar(name)}:${keys.length === 0 ? ' {}' : ''}`, ...keys.map((key) => `    ${key}`)];
}

function request({ path }: Probe): string {
  return `request: ${scalar(`GET ${path}`)}, statusBelow: ${statusBelow}`;
}

function list(texts: readonly string[]): string {
  return `[${texts.map(scalar).join(', ')}]`;
}

/** Adds quotes unless YAML reads the text as it is, also between brackets. */
function scalar(text: string): string {
  return /^[\w./][\w ./-]*$/.test(text) && parse(text) === text ? text : JSON.stringify(text);
}
