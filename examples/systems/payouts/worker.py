"""worker.py BUG makes one transfer for each payout. With the bug "two-commits", it marks the payout in a second transaction."""
import os
import sys
import time

import psycopg2


def work(connection):
    cursor = connection.cursor()
    cursor.execute("select id from payouts where not is_done order by id limit 1 for update")
    payout = cursor.fetchone()
    if payout is not None:
        cursor.execute("insert into transfers values (%s)", payout)
        if sys.argv[1] == "two-commits":
            connection.commit()
        cursor.execute("update payouts set is_done = true where id = %s", payout)
    connection.commit()
    return payout is not None


try:
    # The database ends the transaction of a worker that has vanished, and so frees its lock.
    database = psycopg2.connect(os.environ["DATABASE_URL"], options="-c idle_in_transaction_session_timeout=5s", keepalives_idle=5)
    while True:
        if not work(database):
            time.sleep(0.2)
except psycopg2.Error as error:
    sys.exit(f"lost the database: {error}")
