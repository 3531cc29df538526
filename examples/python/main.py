"""Reads one record per line from standard input and prints one outcome for each."""

import json
import os
import sys
from contextlib import closing

import psycopg

from process import FIELDS, process_history_once
from repository import SqlRepository


def parse_event(line: bytes) -> dict:
    value = json.loads(line)["value"]
    if not isinstance(value, dict) or not all(isinstance(value.get(field), str) for field in FIELDS):
        raise ValueError("the value is not a ticket event")
    return value


def main() -> None:
    for line in sys.stdin.buffer:
        try:
            event = parse_event(line)
            # Each record gets a new connection, so no reconnect logic is needed. A real service would use a pool.
            with closing(psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)) as conn:
                outcome = process_history_once(SqlRepository(conn), event)
        except Exception as error:
            outcome = "unknown: " + str(error).partition("\n")[0]
        print(outcome, flush=True)


if __name__ == "__main__":
    main()
