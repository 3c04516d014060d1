import { expect, test } from 'vitest';
import { roleServices } from './role-services.ts';

const healthy = { condition: 'service_healthy' };
const services = { api: { scale: 2 }, web: { depends_on: { api: healthy }, links: ['api:back'], restart: 'no' } };
const project = { path: 'compose.yaml', file: { name: 'shop', services } };
const source = { services: ['api', 'web'], ofRoles: { restarting: ['web'] } };

test('each replica of a role becomes a service, which others still find and wait for', () => {
  expect(roleServices(project, source).file.services).toEqual({
    api1: { networks: { default: { aliases: ['api', 'shop-api-1', 'shop_api_1'] } } },
    api2: { networks: { default: { aliases: ['api', 'shop-api-2', 'shop_api_2'] } } },
    web: { depends_on: { api1: healthy, api2: healthy }, links: ['api1:back', 'api2:back'], restart: 'always' },
  });
});

test('a file without roles stays as it is', () => {
  expect(roleServices(project, { services: ['api'] }).file).toBe(project.file);
});

test('a replica never replaces another service', () => {
  const file = { name: 'shop', services: { ...services, api2: {} } };
  expect(roleServices({ file }, source).replicas?.get('api')).toEqual(['api-1', 'api-2']);
});

test.each(['clients', 'constructor'])('a service called %s gets a number, and keeps its host name', (name) => {
  const { file } = roleServices({ file: { name: 'shop', services: { [name]: {} } } }, source);
  expect(file.services).toEqual({
    [`${name}1`]: { networks: { default: { aliases: expect.arrayContaining([name]) } } },
  });
});
