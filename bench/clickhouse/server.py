"""ClickHouse (the chdb package) as a peer behind loopback HTTP.

Usage: server.py DATA_DIR PORT

Each signal has a table in two databases, with the same rows and column names:
- tuned is ordered by service and time, and has the attributes in TUNED as columns of their own.
- clickstack has the order, codecs and indexes of ClickStack's tables (HyperDX 2.43).

/load?table=&file= inserts a RowBinary file into both, and /query?database=&sql= returns JSON lines.
COLUMNS has the order in which `otlpload rows` writes. Span events and links are not stored.
"""

import re
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

from chdb.session import Session  # type: ignore[import-not-found]

TEXT = "LowCardinality(String)"
MAPS = f"attributes Map({TEXT}, String), resource Map({TEXT}, String)"
IDS = "time DateTime64(9), trace_id String, span_id String"
COLUMNS = {
    "logs": f"{IDS}, severity {TEXT}, body String, {MAPS}",
    "traces": f"{IDS}, parent_id String, name {TEXT}, kind UInt8, status UInt8, "
    f"duration UInt64, {MAPS}",
}
EXTRACTED = [
    f"service {TEXT} MATERIALIZED resource['service.name']",
    f"pod {TEXT} MATERIALIZED resource['k8s.pod.name']",
]
KUBERNETES = {"resource": ["k8s.namespace.name", "k8s.node.name"]}
TUNED = {
    "attributes": [
        "app.account.id",
        "app.venue",
        "app.symbol",
        "app.side",
        "app.swaps.order.router.tier",
        "cache.hit",
        "db.collection.name",
        "db.operation.name",
        "db.query.text",
        "db.system.name",
        "exception.type",
        "http.response.status_code",
        "http.route",
        "logger",
        "messaging.destination.name",
        "rpc.grpc.status_code",
        "server.address",
    ],
    "resource": ["cloud.availability_zone", *KUBERNETES["resource"]],
}
OWN_COLUMNS = {"tuned": TUNED, "clickstack": KUBERNETES}
WORDS = "TYPE text(tokenizer = 'splitByNonAlpha'"
VALUES = "TYPE text(tokenizer = 'array')"
BLOOM = ["INDEX traces trace_id TYPE bloom_filter(0.001) GRANULARITY 1"]
ITEMS = [f"INDEX traces trace_id {VALUES}"] + [
    f"{source}_items Array(String) ALIAS "
    f"arrayMap(pair -> concat(pair.1, '=', pair.2), {source}::Array(Tuple(String, String))), "
    f"INDEX {source}_keys mapKeys({source}) {VALUES}, INDEX {source}_values {source}_items {VALUES}"
    for source in ("attributes", "resource")
]
# The indexes and the order of each table.
TABLES = {
    ("tuned", "logs"): ([*BLOOM, f"INDEX words body {WORDS})"], "service, time"),
    ("tuned", "traces"): (BLOOM, "service, time"),
    ("clickstack", "logs"): (
        [*ITEMS, f"INDEX words lower(body) {WORDS})"],
        "toStartOfFiveMinutes(time), service, time",
    ),
    ("clickstack", "traces"): (
        [
            *ITEMS,
            "INDEX durations duration TYPE minmax GRANULARITY 1",
            f"INDEX names name {WORDS}, preprocessor = lower(name))",
        ],
        "service, name, toDateTime(time)",
    ),
}

session = Session(sys.argv[1])


def create(database: str, table: str, indexes: list[str], order: str) -> None:
    columns, level = COLUMNS[table], 1
    if database == "clickstack":
        columns, level = columns.replace("(9)", "(9) CODEC(Delta, ZSTD(3))"), 3
    own = [
        f"`{key}` {TEXT} MATERIALIZED {source}['{key}']"
        for source, keys in OWN_COLUMNS[database].items()
        for key in keys
    ]
    session.query(f"CREATE DATABASE IF NOT EXISTS {database}")
    session.query(
        f"CREATE TABLE IF NOT EXISTS {database}.{table} "
        f"({', '.join([columns, *EXTRACTED, *own, *indexes])}) ENGINE = MergeTree "
        f"ORDER BY ({order}) SETTINGS default_compression_codec = 'ZSTD({level})'"
    )


def load(table: str, file: str) -> None:
    for database in OWN_COLUMNS:
        rows = f"file('{file}', RowBinary, '{COLUMNS[table]}')"
        session.query(f"INSERT INTO {database}.{table} SELECT * FROM {rows}")
        session.query(f"OPTIMIZE TABLE {database}.{table} FINAL")


def query(database: str, sql: str) -> bytes:
    """Names the database in the text, because a USE statement would add to the query's cost."""
    sql = re.sub(r"\bFROM (logs|traces)\b", rf"FROM {database}.\1", sql)
    sql = re.sub(
        r"(attributes|resource)\['([^']+)'\]",
        lambda key: f"`{key[2]}`" if key[2] in OWN_COLUMNS[database].get(key[1], []) else key[0],
        sql,
    )
    return bytes(session.query(sql, "JSONEachRow").bytes())


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urlsplit(self.path)
        parameters, status, body = dict(parse_qsl(url.query)), 200, b""
        try:
            if url.path == "/load":
                load(**parameters)
            elif url.path == "/query":
                body = query(**parameters)
        except RuntimeError as error:
            print(error, file=sys.stderr)
            status, body = 500, str(error).encode()
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


for names, layout in TABLES.items():
    create(*names, *layout)
session.query("SET use_query_condition_cache = 0, date_time_output_format = 'iso'")
HTTPServer(("127.0.0.1", int(sys.argv[2])), Handler).serve_forever()
