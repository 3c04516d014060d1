import type { ClusterNode } from '#ports';
import { defineSystem, type Session, type SystemDefinition } from '../definition/definition.ts';
import type { Micro } from '../definition/sql-transactions.ts';
import {
  asPostgres,
  clientRules,
  dataDirectory,
  isolationLevels,
  postgresPackages,
  serverCommand,
} from '../postgres/postgres.ts';
import { appendSession, createLists, readSession, withConnection } from '../postgres/postgres-client.ts';

/** On this port each node forwards its clients to the primary. */
const primaryPort = 5433;

const isPrimary = ({ index }: ClusterNode): boolean => index === 0;

/** Copies the primary's data to this node, which then follows the primary. */
function copyPrimary({ all: [primary] }: ClusterNode): string {
  const copy = `/usr/lib/postgresql/15/bin/pg_basebackup -h ${primary} -D ${dataDirectory} -R -X stream -c fast`;
  return `rm -rf ${dataDirectory}/* && ${asPostgres(copy)}`;
}

/** A primary, and standbys that have each commit on disk before it is acknowledged. https://www.postgresql.org */
export const postgresReplicated: SystemDefinition = defineSystem({
  packages: [...postgresPackages, 'socat'],
  nodes: 2,
  settings: { isolation: 'serializable', reads: 'standby' },
  choices: { isolation: Object.keys(isolationLevels), reads: ['primary', 'standby'] },
  // Standbys refuse `serializable`. Their repeatable read is documented to be snapshot isolation.
  promises: ({ isolation = '', reads }) => {
    const promise = isolationLevels[isolation] ?? 'serializable';
    return promise === 'serializable' && reads === 'standby' ? 'snapshot-isolation' : promise;
  },
  // A long fork needs transactions that read several lists on both nodes, while others append to one at a time.
  load: {
    concurrency: '16',
    rate: '1000',
    lists: { keysInUse: 12, appendsPerKey: 32, microsMax: 1, scanFraction: 0.5 },
  },
  files: () => clientRules,
  command: (at, _settings, occasion) =>
    [
      `socat TCP4-LISTEN:${primaryPort},fork,reuseaddr TCP4:${at.all[0]}:5432 &`,
      ...(occasion === 'join' ? [`${copyPrimary(at)} || exit`] : []),
      serverCommand(['synchronous_standby_names=*']),
    ].join('\n'),
  data: [dataDirectory],
  start: 'first-alone',
  ready: (at) =>
    withConnection(at, async (client) => {
      if (isPrimary(at)) return true;
      const { rows } = await client.query("select 1 from pg_stat_wal_receiver where status = 'streaming'");
      return rows.length > 0;
    }),
  prepare: createLists,
  needs: 2,
  workloads: {
    append: async (at, { isolation = '', reads }) => {
      const primary = await appendSession(at, `isolation level ${isolation}`, primaryPort);
      if (reads === 'primary') return primary;
      try {
        return readingFrom(await readSession(at), primary);
      } catch (error) {
        primary.close?.();
        throw error;
      }
    },
  },
});

/** Sends transactions that only read to `reader`, and the others to `primary`. */
function readingFrom(reader: Session, primary: Session): Session {
  return {
    perform: (f, micros: readonly Micro[]) =>
      (micros.every(([kind]) => kind === 'r') ? reader : primary).perform(f, micros),
    close: () => Promise.all([reader.close?.(), primary.close?.()]),
  };
}
