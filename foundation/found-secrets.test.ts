import { expect, test } from 'vitest';
import { foundSecrets, type SecretSources } from './found-secrets.ts';
import { hiddenSecrets } from './hidden-secrets.ts';
import { isCopyOf, withoutStandIns, withStandIns } from './stand-ins.ts';

const among = (variables: Readonly<Record<string, string>>, more: Partial<SecretSources> = {}) =>
  foundSecrets({ variables: Object.entries(variables), ...more });

test.each([
  ['DB_PASSWORD', 'open-sesame', 'rare'],
  ['PGPASSWORD', 'pw123', 'rare'],
  ['apiKey', 'swordfish', 'rare'],
  ['SECRET_KEY_BASE', '9f8e7d6c5b4a', 'rare'],
  ['MYSQL_PWD', '4711', 'short'],
  ['SMTP_PASS', 'dragon', 'short'],
  ['POSTGRES_PASSWORD', 'postgres', 'public'],
  ['DB_PASSWORD', 'Traceback', 'public'],
  ['DB_PASSWORD', 'warehouse', 'public'],
  ['token', 'monotonic', 'public'],
  ['DB_PASSWORD', 'corrupted', undefined],
  ['KEY_COUNT', '300', undefined],
  ['MAX_TOKENS', '4096', undefined],
  ['TOKEN_TTL', '60s', undefined],
  ['PASSWORD_FILE', '/run/secrets/DB', undefined],
  ['PWD', '/home/Ann/shop', undefined],
  ['TLS_KEY', '/certs/server', undefined],
  ['API_KEY', '{key}', undefined],
  ['KEYCLOAK_URL', 'http://keycloak:8080', undefined],
  ['ALLOW_EMPTY_PASSWORD', 'yes', undefined],
  ['ROUTING_KEY', 'orders.created', undefined],
  ['REDISCLI_AUTH', 'open-sesame', 'rare'],
  ['SMTP_CREDENTIALS', 'ann:open-sesame', 'rare'],
  ['NEO4J_AUTH', 'none', undefined],
  ['HOST_AUTH', 'scram-sha-256', undefined],
  ['BYPASS', 'everything', undefined],
])('%s=%s is %s', (name, value, kind) => {
  const found = among({ [name]: value }, { names: ['warehouse-1'], choices: ['corrupted'] });
  expect(found[name]?.kind).toBe(kind);
});

test.each([
  ['plain words\n', 'got plain words.', 'got [login].'],
  ['ann\r\nopen-sesame\r\n', 'ann has open-sesame, says anna', '[login_2] has [login], says anna'],
  ['demo', `demo, a demon, \\ndemo, ${btoa('demo')}`, '[login], a demon, \\n[login], [login]'],
  ['postgres', 'postgresql got postgres', 'postgresql got [login]'],
  ['corrupted', 'it is corrupted', 'it is [login]'],
  ['1', 'try 1 with password=1', 'try 1 with password=[login]'],
  ['\n', 'text', 'text'],
])('what Compose declares is hidden, whatever it looks like: %j', (value, text, expected) => {
  expect(hiddenSecrets(text, among({}, { declared: [['login', value]], choices: ['corrupted'] }))).toBe(expected);
});

test('a secret may be one very long line', () => {
  const value = 'Abc'.repeat(50_000);
  expect(hiddenSecrets(`<${value}>`, among({}, { declared: [['bundle', value]] }))).toBe('<[bundle]>');
});

test('declared values, pairs of a user and a password, and the options of tools are secrets', () => {
  const sources = { declared: [['login', 'first-one']], texts: ['redis-cli -h db -a second-one ping'] } as const;
  const values = Object.values(among({ NEO4J_AUTH: 'ann/third-one' }, sources)).map(({ value }) => value);
  expect(values).toEqual(['first-one', 'ann/third-one', 'third-one', 'second-one']);
});

test('passwords are found in URLs and commands', () => {
  const texts = ['store --requirepass first-one --key orders', 'curl http://ann:{password}@shop/kv?key=counter'];
  const found = among({ DATABASE: 'postgres://ann:p%40ss-word@db/shop' }, { texts });
  expect(Object.values(found).map(({ value }) => value)).toEqual(['p@ss-word', 'p%40ss-word', 'first-one']);
});

test('the words of a rare secret stay, but not its beginning if it is long and has a digit', () => {
  const found = among({ PASSWORD: 'my-password-failed', TOKEN: 'a1b2c3d4e5f6g7h8i9j0k1' });
  expect(hiddenSecrets('password-failed: my-password-failed, a1b2c3d4e5f6g7h8i9...', found)).toBe(
    'password-failed: [PASSWORD], [TOKEN]...',
  );
});

test.each([
  ['postgres://postgres:postgres@postgres:5432/postgres', 'postgres://postgres:[PW_PASS]@postgres:5432/postgres'],
  ['user=postgres password=postgres', 'user=postgres password=[PW_PASS]'],
  ["['--password', 'postgres', 'postgres']", "['--password', '[PW_PASS]', 'postgres']"],
  ['*2\r\n$4\r\nAUTH\r\n$8\r\npostgres\r\n', '*2\r\n$4\r\nAUTH\r\n$8\r\n[PW_PASS]\r\n'],
  [`Basic ${btoa('ann:postgres')}`, 'Basic YW5u[PW_PASS]'],
  ['wrong password postgres: starting postgres', 'wrong password postgres: starting postgres'],
])('a common word is hidden only where it stands as a password: %j', (text, expected) => {
  expect(hiddenSecrets(text, among({ PW_PASS: 'postgres' }))).toBe(expected);
});

test('stand-ins give the text back, also for another form of a secret', () => {
  const original = 'password: p@ss-word\nurl: redis://:p%40ss-word@db\nPIN_PASS: 4711\nport: 4711\n';
  const { text, variables } = withStandIns(original, among({ password: 'p@ss-word', PIN_PASS: '4711' }));
  expect(text).not.toMatch(/ss-word|PASS: 4711/);
  expect(text).toContain('port: 4711');
  expect(withoutStandIns(text, (name) => variables[name] ?? '')).toBe(original);
  expect([original, original.replace('url', 'uri')].map((one) => isCopyOf(text, one))).toEqual([true, false]);
});

const valuesIn = (sources: Partial<SecretSources>): readonly string[] =>
  Object.values(among({}, sources)).map(({ value }) => value);

test.each([
  ['[db]\r\npassword = open-sesame ; old\r\n', 'open-sesame'],
  ['password = open the sesame', 'open the sesame'],
  ['db.password=open;se(same', 'open;se(same'],
  ['db:\n  password: open-sesame # old', 'open-sesame'],
  ['db: { user: ann, password: open-sesame }', 'open-sesame'],
  ['password: >-\n  open-sesame\n', 'open-sesame'],
  ['- name: DB_PASSWORD\n  value: open-sesame', 'open-sesame'],
  ["api_key = 'open sesame'", 'open sesame'],
  ['token: a1b2c3d4e5', 'a1b2c3d4e5'],
  ['{"password" : "open\\"sesame"}', 'open"sesame'],
  ['requirepass "open sesame"', 'open sesame'],
  ['user ann on >open-sesame ~* +@all', 'open-sesame'],
  ['<db><password>open&amp;sesame</password></db>', 'open&sesame'],
  ['<property name="db.password" value="open-sesame"/>', 'open-sesame'],
  ['<name>db.password</name>\n<value>open-sesame</value>', 'open-sesame'],
  ["CREATE USER ann WITH PASSWORD 'open-sesame';", 'open-sesame'],
  ["CREATE USER ann IDENTIFIED BY 'open-sesame';", 'open-sesame'],
  ['url = amqp://ann:open-sesame@queue', 'open-sesame'],
  ['exec store --password "open the sesame"', 'open the sesame'],
  ['curl -s -u ann:open-sesame db/health', 'open-sesame'],
  [`Authorization: Basic ${btoa('ann:open-sesame')}`, 'open-sesame'],
  [`Authorization: Basic ${btoa('admin:admin')}`, btoa('admin:admin')],
  ['Authorization: Token 0pen-sesame', '0pen-sesame'],
])('the password of %j is found, and its copy has a stand-in', (text, value) => {
  const secrets = among({}, { configurations: [text] });
  expect(hiddenSecrets(`got ${value}.`, secrets)).toMatch(/^got \[[\w.-]+\]\.$/);
  const copy = withStandIns(text, secrets);
  expect(copy.text).not.toMatch(/same|a1b2/);
  expect(withoutStandIns(copy.text, (name) => copy.variables[name] ?? '')).toBe(text);
});

test.each([
  'password: true',
  'password = ""',
  'password:\n  file: x',
  'password: {password}',
  'password = $PASSWORD',
  'password: *shared',
  'secrets: [API_TOKEN]',
  'token: body.revision',
  'counter_key = elements',
  'ssl.client.auth=requested',
  'password_encryption = scram-sha-256',
  '"jsonwebtoken": "^9.0.0"',
  '# Basic settings',
])('%j has no secret', (text) => {
  expect(valuesIn({ configurations: [text] })).toEqual([]);
});

test('a program has passwords only in quotes', () => {
  const lines = ['password = options.password', 'login(token=self.token)', 'SET_KEY = "elements"'];
  const literals = ['PASSWORD = "first-one"', 'run(["db", "--password", "second-one"])', 'url("db://a:third-one@db")'];
  expect(valuesIn({ programs: [[...lines, ...literals].join('\n')] }).toSorted()).toEqual([
    'first-one',
    'second-one',
    'third-one',
  ]);
});

test('a private key in a definition gets stand-ins', () => {
  const lines = ['-----BEGIN PRIVATE KEY-----', btoa('not a key '.repeat(5)), btoa('just some words'), '-----END'];
  const text = `node.key: |\n  ${lines.join('\n  ')} PRIVATE KEY-----\n`;
  const copy = withStandIns(text, among({}, { texts: [text] }));
  expect(lines.map((line) => copy.text.includes(line))).toEqual([true, false, false, true]);
  expect(withoutStandIns(copy.text, (name) => copy.variables[name] ?? '')).toBe(text);
});
