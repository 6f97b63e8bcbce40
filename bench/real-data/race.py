"""The CPU time of queries and the bytes on disk for real spans and logs, beside ClickHouse."""

import argparse
import http.client
import json
import statistics
import struct
import sys
import time
import tomllib
from collections.abc import Callable
from functools import partial
from pathlib import Path

import servers
from queries import STEP_SECONDS, Query, ask_sql
from recordings import WINDOW_SECONDS, convert
from servers import Server

SIGNALS = ("traces", "logs")
DATABASES = ("tuned", "clickstack")
RUNS = 7


def export(requests: Path, port: int) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", port)
    headers = {"Content-Type": "application/x-protobuf"}
    with requests.open("rb") as file:
        while length := file.read(4):
            request = file.read(*struct.unpack("<I", length))
            for _ in range(600):
                connection.request("POST", f"/v1/{requests.stem}", request, headers)
                response = connection.getresponse()
                body = response.read()
                if response.status not in (429, 503):
                    break
                time.sleep(1)
            if response.status != 200:
                raise RuntimeError(f"an export failed with status {response.status}: {body!r}")


def fill(work: Path, totals: dict[str, dict[str, int]]) -> None:
    """A partition is sealed at a quarter of the size limit, here just before the last rows."""
    limits = (f"{name}.max-size={totals[name]['payload'] * 3992 // 1024000}KiB" for name in SIGNALS)
    port = servers.free_port()
    with servers.heliograph(work, port, *limits) as server:
        for signal in SIGNALS:
            export(work / f"{signal}.otlp", port)
            server.await_idle()
            if not any((work / "heliograph" / signal).glob("*/*/manifest.json")):
                raise RuntimeError(f"no partition of {signal} was sealed: see heliograph.log")


def median_millis(server: Server, action: Callable[[], object]) -> float:
    return statistics.median(server.cost(action) for _ in range(RUNS)) / 1e6


def race(title: str, queries: list[Query], ours: Server, peer: Server, start: int) -> None:
    print(f"\n| {title} | Heliograph | {' | '.join(DATABASES)} | speedup |")
    print("|---|---:|---:|---:|---:|")
    ratios = []
    for query in queries:
        ask = partial(query.ask, ours, start, start + WINDOW_SECONDS)
        values = query.values(ask())
        if not any(values.values()):
            raise RuntimeError(f"{query.name}: no result")
        theirs = []
        for database in DATABASES:
            texts = [partial(ask_sql, peer, database, sql) for sql in query.sql]
            for text in texts:
                query.compare(values, text())
            theirs.append(median_millis(peer, min(texts, key=peer.cost)))
        own = median_millis(ours, ask)
        ratios.append(min(theirs) / own)
        times = " | ".join(f"{millis:.1f}" for millis in (own, *theirs))
        print(f"| {query.name} | {times} | {ratios[-1]:.2f}x |", flush=True)
    print(f"| **geometric mean** | | | | **{statistics.geometric_mean(ratios):.2f}x** |")


def print_sizes(work: Path, peer: Server, totals: dict[str, dict[str, int]]) -> None:
    print(f"\n| bytes per row | rows | services | Heliograph | {' | '.join(DATABASES)} |")
    print("|---|---:|---:|---:|---:|---:|")
    for signal, total in totals.items():
        # The digests of recent items are temporary, and do not grow with the stored data.
        files = (work / "heliograph").glob(f"{signal}*/**/*")
        sizes = [sum(f.stat().st_size for f in files if f.is_file() and "digests" not in f.name)]
        for database in DATABASES:
            sql = f"""SELECT sum(bytes_on_disk) n FROM system.parts
                WHERE active AND database = '{database}' AND table = '{signal}'"""
            sizes.append(int(json.loads(ask_sql(peer, database, sql))["n"]))
        cells = " | ".join(f"{size / total['rows']:.1f}" for size in sizes)
        print(f"| {signal} | {total['rows']:,} | {total['services']} | {cells} |")


def run(python: str, sources: Path, work: Path, files: list[Path]) -> None:
    sets = {
        f"{signal}, {file.stem}: CPU ms": [Query(**entry) for entry in entries]
        for file in files
        for signal, entries in tomllib.loads(file.read_text()).items()
    }
    work.mkdir(parents=True, exist_ok=True)
    facts = work / "facts.json"
    if not facts.exists():
        start = int(time.time()) // 3600 * 3600 - WINDOW_SECONDS
        facts.write_text(json.dumps([start, convert(sources, work, start * 10**9)]))
    start, totals = json.loads(facts.read_text())
    if not (work / "heliograph").exists():
        fill(work, totals)
    is_peer_empty = not (work / "clickhouse").exists()
    with (
        servers.clickhouse(work, python) as peer,
        servers.heliograph(work, servers.free_port()) as ours,
    ):
        for signal in SIGNALS if is_peer_empty else ():
            peer.call("/load", table=signal, file=work / f"{signal}.rows")
        ours.await_idle()
        # Many short queries have the code for requests compiled, and a few whole ones that for rows.
        for seconds in [STEP_SECONDS] * 100 + [WINDOW_SECONDS] * 8:
            for queries in sets.values():
                for query in queries:
                    query.ask(ours, start, start + seconds)
        for title, queries in sets.items():
            race(title, queries, ours, peer, start)
        print_sizes(work, peer, totals)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("queries", type=Path, nargs="+", help="files such as tuning.toml")
    parser.add_argument("--clickhouse", required=True, help="a Python with the chdb package")
    parser.add_argument("--sources", type=Path, required=True, help="the folder of the clones")
    parser.add_argument("--work", type=Path, required=True, help="keeps the data for the next run")
    options = parser.parse_args()
    try:
        run(options.clickhouse, options.sources, options.work.resolve(), options.queries)
    except (RuntimeError, OSError, tomllib.TOMLDecodeError) as error:
        sys.exit(f"failed: {error}")


if __name__ == "__main__":
    main()
