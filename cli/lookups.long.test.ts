import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';

const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
const context = join(import.meta.dirname, 'testing/lookups');
const clients = { ready: 'GET /', operations: { probe: { request: 'GET /', read: true } }, promisesRecovery: true };

/** The report of a run of the services `api`, which has the clients and the keys `ofApi`, and `db`, which has the keys `ofDb`. */
async function ofServices(environment: string, nemesis: string, ofApi: object, ofDb: object = {}): Promise<string> {
  const folder = testFolder('ballotproof-lookups-');
  const build = { context, args: { BASE: await baseImage(await engineOrThrow()) } };
  const service = { build, command: ['perl', '/server.pl'] };
  const services = {
    api: { ...service, ...ofApi },
    db: { ...service, ...ofDb },
  };
  const networks = { default: { ipam: { config: [{ subnet: '10.77.3.0/24' }] } } };
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services, networks }));
  const definition = { compose: 'compose.yaml', port: 8080, roles: { api: { clients: true }, db: { port: 8080 } } };
  writeFileSync(join(folder, 'shop.yaml'), JSON.stringify({ ...clients, ...definition }));
  const fixed = '--system ./shop.yaml --store store --seed 1 --rate 5 --time-limit 8 --nemesis-interval 4'.split(' ');
  const options = [...fixed, '--environment', environment, '--nemesis', nemesis];
  const run = { cwd: folder, reject: false, timeout: 200_000, all: true };
  return String((await execa(process.execPath, [bin, 'run', ...options], run)).all);
}

describe('the name of a stopped service', { tags: ['docker', 'compose', 'simulator'] }, () => {
  test.each(['sim', 'docker'])('does not resolve in %s', async (environment) => {
    const crashed = await ofServices(environment, 'kill@db', { environment: { LOOKS_UP: 'db' } });
    expect(crashed).toMatch(/^INVALID: api .*db has no address/ms);
  });

  test.each(['kill@db', 'kill:move@db'])('resolves again after %s', async (nemesis) => {
    expect(await ofServices('sim', nemesis, { environment: { LOOKS_UP: 'db', PATIENT: '1' } })).toMatch(/^VALID/m);
  });

  test('still resolves if "extra_hosts" has it', async () => {
    const ofApi = { environment: { LOOKS_UP: 'store' }, extra_hosts: ['store:10.77.3.20'] };
    const ofDb = { networks: { default: { ipv4_address: '10.77.3.20' } } };
    expect(await ofServices('sim', 'kill@db', ofApi, ofDb)).toMatch(/\b(\d+) of \1 operations succeeded/);
  });
});

test('a simulated service that exits without a word after a blocked lookup is not accused', {
  tags: ['docker', 'compose', 'simulator'],
}, async () => {
  const report = await ofServices('sim', 'none', { environment: { NEEDS: 'pay.shop.invalid' } });
  expect(report).toMatch(/^UNKNOWN: .*tried to reach pay\.shop\.invalid/ms);
});

test.each([
  [
    'needs it',
    'gethostbyname("pay.shop.invalid") or exit 1 if -e "$ARGV[1]/ran"',
    /^UNKNOWN: .*tried to reach pay\.shop\.invalid/ms,
  ],
  ['has survived that before', 'gethostbyname("pay.shop.invalid"); exit 1 if -e "$ARGV[1]/ran"', /^INVALID: n1 /m],
])(
  'a simulated process looks a name up, %s, and exits at its restart',
  { tags: ['simulator'] },
  async (_, start, verdict) => {
    const folder = testFolder('ballotproof-lookups-');
    const serve = `open(my $mark, ">", "$ARGV[1]/ran");
    my $server = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 9, ReuseAddr => 1);
    while (my $client = $server->accept) { while (<$client>) { last if /^\\r$/ } print $client "HTTP/1.0 200 OK\\r\\n\\r\\n" }`;
    writeFileSync(join(folder, 'server.pl'), `use IO::Socket::INET; $SIG{PIPE} = "IGNORE"; ${start};\n${serve}`);
    const definition = { ...clients, nodes: 1, process: 'exec perl server.pl {port} {data}' };
    writeFileSync(join(folder, 'shop.yaml'), JSON.stringify(definition));
    const options =
      '--system ./shop.yaml --environment sim --nemesis kill --seed 1 --rate 5 --time-limit 4 --nemesis-interval 4';
    const run = { cwd: folder, reject: false, timeout: 200_000, all: true };
    expect(String((await execa(process.execPath, [bin, 'run', ...options.split(' ')], run)).all)).toMatch(verdict);
  },
);
