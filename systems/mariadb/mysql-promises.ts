import type { Promises, ServerSettings } from '#definitions';

/** The values with which a server syncs each commit to its tables. They are the defaults, where a server has the variable. */
const syncing = {
  innodb_flush_log_at_trx_commit: /^[13]$/,
  innodb_flush_method: /^(?!nosync|littlesync)/,
  default_storage_engine: /^InnoDB$/i,
  debug_no_sync: /^OFF$/,
} as const;

export const askedVariables: readonly string[] = [
  ...Object.keys(syncing),
  ...'version datadir log_bin sync_binlog binlog_storage_engine wsrep_on wsrep_provider group_replication_group_name'.split(
    ' ',
  ),
];

/** What MySQL or MariaDB promises with these settings. */
export function mysqlPromises(settings: ServerSettings): Promises {
  const isAlone = settings.servers.length === 1;
  const stale = isAlone ? [] : ['reads at replicas, because they may be stale by default'];
  if (!isAlone && isGroup(settings))
    return {
      without: ['kill', 'restart', 'power'],
      recovers: false,
      untested: ['stops, kills and power failures, because such a cluster needs an operator to start again', ...stale],
    };
  const shape = { recovers: isAlone, converges: !isAlone };
  // Replicas often give up syncs, and that is no reason to convict the default of their primary.
  const hasDefault = settings.each.some((own) => hasWeakDefault(own) && !givesUpSyncs(own));
  if (!hasDefault || settings.each.some((own) => givesUpSyncs(own) && own.reported('role') !== 'replica'))
    return { ...shape, faults: ['power'], untested: stale };
  const power = 'power failures, because a server with a binary log may lose commits without "sync_binlog=1"';
  return { ...shape, without: ['power'], untested: [power, ...stale] };
}

/** A file of settings may name Galera without using it, so the texts count only if the servers were not asked. */
function isGroup(settings: ServerSettings): boolean {
  if (settings.reported('version') === undefined)
    return settings.mentions(/wsrep|galera|xtradb-cluster|group[-_]replication/i);
  return settings.each.some(
    (own) =>
      (own.reported('wsrep_on') !== 'OFF' && !['', 'none'].includes(own.reported('wsrep_provider') ?? '')) ||
      Boolean(own.reported('group_replication_group_name')),
  );
}

/** MariaDB, and MySQL before 5.7, do not sync the binary log. After a power failure they roll back the commits that it lacks. */
function hasWeakDefault(own: ServerSettings): boolean {
  return (
    /mariadb|^5\.[0-6]\./i.test(own.reported('version') ?? '') &&
    own.reported('log_bin') === 'ON' &&
    own.reported('sync_binlog') !== '1' &&
    !own.reported('binlog_storage_engine')
  );
}

/** Whether a setting makes the server weaker than its default. */
function givesUpSyncs(own: ServerSettings): boolean {
  return Object.entries(syncing).some(([name, usual]) => {
    const value = own.reported(name);
    return value !== undefined && !usual.test(value);
  });
}
