"""ClickHouse (the chdb package) as a peer behind loopback HTTP. Usage: server.py DATA_DIR PORT logs|traces

The tables are laid out as OpenTelemetry products on ClickHouse do it: attributes in maps, rows ordered by service and time.
With tuned=1, a query reads the attributes in TUNED from columns of their own.
COLUMNS has the order in which `otlpload rows` writes. Span events and links are not stored.
"""
import re
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

from chdb.session import Session

directory, port, table = sys.argv[1:]
MAPS = "attributes Map(LowCardinality(String), String), resource Map(LowCardinality(String), String)"
COLUMNS = {
    "logs": f"time DateTime64(9), trace_id String, span_id String, severity LowCardinality(String), body String, {MAPS}",
    "traces": "time DateTime64(9), trace_id String, span_id String, parent_id String, name LowCardinality(String), "
              f"kind UInt8, status UInt8, duration UInt64, {MAPS}",
}[table]
TUNED = {
    "attributes": ["app.account.id", "app.venue", "app.symbol", "app.side", "app.swaps.order.router.tier", "cache.hit",
                   "db.collection.name", "db.operation.name", "db.query.text", "db.system.name", "exception.type",
                   "http.response.status_code", "http.route", "logger", "messaging.destination.name",
                   "rpc.grpc.status_code", "server.address"],
    "resource": ["cloud.availability_zone", "k8s.namespace.name", "k8s.node.name"],
}
session = Session(directory)
session.query("CREATE DATABASE IF NOT EXISTS race")
session.query("USE race")
session.query(f"""CREATE TABLE IF NOT EXISTS {table} ({COLUMNS},
    service LowCardinality(String) MATERIALIZED resource['service.name'],
    pod LowCardinality(String) MATERIALIZED resource['k8s.pod.name'],
    {''.join(f"`{key}` LowCardinality(String) MATERIALIZED {source}['{key}'], " for source in TUNED for key in TUNED[source])}
    {"INDEX words body TYPE text(tokenizer = 'splitByNonAlpha')," if table == "logs" else ""}
    INDEX traces trace_id TYPE bloom_filter(0.001) GRANULARITY 1)
    ENGINE = MergeTree ORDER BY (service, time) SETTINGS default_compression_codec = 'ZSTD(1)'""")
session.query("SET use_query_condition_cache = 0, date_time_output_format = 'iso'")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        parameters, status, body = dict(parse_qsl(url.query)), 200, b""
        try:
            if url.path == "/load":
                session.query(f"INSERT INTO {table} SELECT * FROM file('{parameters['file']}', RowBinary, '{COLUMNS}')")
                session.query(f"OPTIMIZE TABLE {table} FINAL")
            elif url.path == "/query":
                sql = parameters["sql"]
                if parameters.get("tuned") == "1":
                    sql = re.sub(r"(attributes|resource)\['([^']+)'\]", lambda m: f"`{m[2]}`" if m[2] in TUNED[m[1]] else m[0], sql)
                body = session.query(sql, "JSONEachRow").bytes()
        except RuntimeError as error:
            print(error, file=sys.stderr)
            status, body = 500, str(error).encode()
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


HTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
