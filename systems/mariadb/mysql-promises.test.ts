import { expect, test } from 'vitest';
import { settingsOf } from '../../definitions/speaks/testing/settings-of.ts';
import { mysqlPromises } from './mysql-promises.ts';

const logged = { version: '10.11.6-MariaDB', log_bin: 'ON', sync_binlog: '0', innodb_flush_log_at_trx_commit: '1' };

test.each([
  [{}, false],
  [{ version: '5.6.51-log' }, false],
  [{ log_bin: 'OFF' }, true],
  [{ sync_binlog: '1' }, true],
  [{ innodb_flush_log_at_trx_commit: '2' }, true],
  [{ version: '8.4.0' }, true],
])('only a weak default spares a server power failures: %j', (own, getsPower) => {
  const { faults = [], untested = [] } = mysqlPromises(settingsOf([{ reported: { ...logged, ...own } }]));
  expect([faults.includes('power'), untested.join().includes('sync_binlog=1')]).toEqual([getsPower, !getsPower]);
});

test.each([
  ['OFF', []],
  ['ON', ['kill', 'restart', 'power']],
])('a file that names Galera counts only if the servers use it: %s', (state, without) => {
  const reported = { ...logged, sync_binlog: '1', wsrep_on: state, wsrep_provider: '/lib/galera.so' };
  const server = { files: { '/a.cnf': '[galera]' }, reported };
  expect(mysqlPromises(settingsOf([server, server])).without ?? []).toEqual(without);
});

test.each([
  ['replica', []],
  ['primary', ['power']],
])('a %s without syncs beside a server with the weak default gets the faults %j', (role, faults) => {
  const weakened = { reported: { ...logged, innodb_flush_log_at_trx_commit: '2', role } };
  expect(mysqlPromises(settingsOf([{ reported: logged }, weakened])).faults ?? []).toEqual(faults);
});
