# Usage: node.sh DATA create|start
set -e
data=$1
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
for program in patroni postgres; do
  command -v $program >/dev/null && continue
  echo "$program is not on PATH; install the Debian packages patroni, python3-etcd and postgresql, or use --environment docker."
  exit 127
done

# PostgreSQL refuses to run as root.
as=
if [ "$(id -u)" = 0 ]; then
  as="setpriv --reuid=postgres --regid=postgres --clear-groups"
  export HOME="$data"
  chown -R postgres: "$data"
fi
cd "$data"

if [ "$2" = create ]; then
  # A small database is copied and rewound faster.
  $as initdb -D postgres -U postgres -A trust -E UTF8 --no-locale --no-sync --wal-segsize=1
  exec $as postgres --single -D postgres -c exit_on_error=on -c wal_log_hints=on -c min_wal_size=2 -c max_wal_size=2 postgres <<SQL
create table elements (id int)
create table reads ()
alter database template0 is_template false
drop database template0
SQL
fi

# After a crash during its start the lock file may be empty, and the server leaves its removal to the operator.
[ -s postgres/postmaster.pid ] || rm -f postgres/postmaster.pid
exec $as patroni
