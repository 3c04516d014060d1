"""check.py HOST:PORT HISTORY prints a line for each payout that has a wrong number of transfers."""
import json
import sys

import psycopg2

cursor = psycopg2.connect(f"postgres://app@{sys.argv[1]}/postgres").cursor()
cursor.execute("select payout, count(*) from transfers group by payout")
transfers = dict(cursor.fetchall())
allowed = {"ok": [1], "info": [0, 1], "fail": [0]}
wrong = [op for op in json.load(open(sys.argv[2])) if transfers.get(op["value"], 0) not in allowed[op["type"]]]
for op in wrong:
    print(f"op {op['index']}: payout {op['value']} was transferred {transfers.get(op['value'], 0)} times")
sys.exit(1 if wrong else 0)
