import { expect, test } from 'vitest';
import { stackService } from '#harness/cluster';
import { healthRequest } from './health-request.ts';

function requestOf(check: string | readonly string[]): string | null {
  const api = { image: 'api', environment: { PORT: 81 }, healthcheck: { test: check } };
  const request = healthRequest(stackService('api', { services: { api } }));
  return request && `${request.port}${request.path}`;
}

test.each<readonly [string | readonly string[], string | null]>([
  [['CMD', 'curl', '-f', 'http://localhost:8080/up?deep=1'], '8080/up?deep=1'],
  ['curl --silent --fail localhost:80/up || exit 1', '80/up'],
  ['curl -fs http://localhost/up&&echo', '80/up'],
  ['wget -qO- 127.0.0.1', '80/'],
  ['curl -H "Host: shop" -u me:word http://me:word@api:90/up', '90/up'],
  ['curl -f http://$(hostname -i):90/up', '90/up'],
  ['curl -f "http://localhost:$PORT/up"', '81/up'],
  ['curl -f http://localhost:${OTHER:-82}/up', '82/up'],
  ['curl -f http://localhost:${OTHER}/up', 'null/up'],
  [`python -c "import requests; requests.get('http://127.0.0.1:5000/up', timeout=2)"`, '5000/up'],
  [`python -c "urlopen(f'http://localhost:{os.environ["PORT"]}/up')"`, '81/up'],
  [`node -e "fetch('http://localhost:3000/up').then(r => process.exit(r.ok ? 0 : 1))"`, '3000/up'],
  [`node -e "fetch('http://localhost:' + (process.env.OTHER || 3000) + '/up')"`, '3000/up'],
  [['CMD', 'node', '-e', 'fetch(`http://localhost:${process.env.PORT}/up`)'], '81/up'],
  [`node -e "require('http').get({ port: 3000, path: '/up' })"`, '3000/up'],
  ['curl -f http://search:9200/', null],
  ['curl -kf https://localhost:8443/up', null],
  ['pg_isready -h localhost', null],
  [['NONE'], null],
])('%j asks %s', (check, request) => {
  expect(requestOf(check)).toBe(request);
});
