"""Reads public recordings of spans and logs, and moves their times into one window."""

import collections
import csv
import functools
import gzip
import io
import json
import re
import subprocess
from collections.abc import Callable
from datetime import datetime
from pathlib import Path

from exports import SECOND, Exports, Resource, Span

MINUTE = 60 * SECOND
WINDOW_SECONDS = 3 * 3600
INTERNAL, SERVER, CLIENT = 1, 2, 3
STATEMENTS = ("SELECT ", "INSERT ", "UPDATE ", "DELETE ", "sql.conn")
csv.field_size_limit(1 << 30)


class Repository:
    """The files of HEAD in a clone, which may be bare or partial."""

    def __init__(self, sources: Path, name: str) -> None:
        self.directory = sources / name.split("/")[1]
        if not self.directory.is_dir():
            raise RuntimeError(f"{self.directory} is missing: clone github.com/{name} there")

    def _git(self, *words: str) -> subprocess.CompletedProcess[bytes]:
        command = ["git", "-C", str(self.directory), *words]
        return subprocess.run(command, capture_output=True, check=False)

    def paths(self, folder: str, pattern: str) -> list[str]:
        listed = self._git("ls-tree", "-r", "--name-only", "HEAD", folder).stdout.decode()
        return [
            path
            for path in listed.splitlines()
            if re.search(pattern, path)
            and not self._git("cat-file", "-e", f"HEAD:{path}").returncode
        ]

    def read(self, path: str) -> bytes:
        result = self._git("cat-file", "blob", f"HEAD:{path}")
        if result.returncode:
            raise RuntimeError(f"{self.directory} lacks {path}")
        return result.stdout


@functools.cache
def pod_resource(namespace: str, pod: str, node: str = "") -> Resource:
    return Resource(namespace, pod.rsplit("-", 2)[0], pod, node)


def add_spans(spans: Exports, namespace: str, rows: list[list[str]], shift: int) -> None:
    """Derives the kinds, which the recordings lack.

    A span that another pod calls is a server span. Its parent, or a statement, is a client span.
    """
    pods = {(row[0], row[1]): row[3] for row in rows}
    callers = {(row[0], row[2]) for row in rows if pods.get((row[0], row[2]), row[3]) != row[3]}
    for trace, span, parent, pod, name, start, end, _ in rows:
        if pods.get((trace, parent)) != pod:
            kind = SERVER
        else:
            kind = CLIENT if (trace, span) in callers or name.startswith(STATEMENTS) else INTERNAL
        ids = trace, span, "" if parent == "root" else parent
        times = int(start) + shift, int(end) + shift
        spans.add_span(pod_resource(namespace, pod), Span(*ids, name, kind, *times))


def add_records(logs: Exports, namespace: str, rows: list[list[str]], shift: int) -> None:
    """Removes Docker's envelope, as the Collector does."""
    for _, nanos, node, pod, _, trace, span, line in rows:
        if line.endswith('Z"}'):  # Two lines are damaged.
            has_ids = re.fullmatch("[0-9a-f]{32} [0-9a-f]{16}", f"{trace} {span}")
            ids = (trace, span) if has_ids and int(trace, 16) else ("", "")
            body = json.loads(line)["log"].rstrip("\n")
            logs.add_record(pod_resource(namespace, pod, node), int(nanos) + shift, body, *ids)


def add_system(
    nezha: Repository, namespace: str, year: int, spans: Exports, logs: Exports, start: int
) -> int:
    """Joins a system's files of one minute each without their gaps, and returns the duration."""
    minutes = collections.defaultdict(list)
    for path in nezha.paths("rca_data", rf"^rca_data/{year}-.*/(log|trace)/\d\d_\d\d_.*\.csv$"):
        _, day, _, name = path.split("/")
        minute = datetime.fromisoformat(f"{day}T{name[:2]}:{name[3:5]}Z")
        minutes[int(minute.timestamp()) * SECOND].append(path)
    seen: set[str] = set()

    def new_rows(
        path: str, shift: int, time: int, key: Callable[[list[str]], str]
    ) -> list[list[str]]:
        rows = []
        for row in list(csv.reader(io.StringIO(nezha.read(path).decode(errors="replace"))))[1:]:
            if (
                len(row) == 8
                and 0 < int(row[time]) + shift - start < (WINDOW_SECONDS - 120) * SECOND
                and key(row) not in seen
            ):
                seen.add(key(row))
                rows.append(row)
        return rows

    for number, nanos in enumerate(sorted(minutes)):
        shift = start + (number + 3) * MINUTE - nanos
        for path in minutes[nanos]:
            if "/trace/" in path:
                rows = new_rows(path, shift, 5, lambda row: row[0] + row[1])
                add_spans(spans, namespace, [r for r in rows if int(r[6]) >= int(r[5])], shift)
            else:
                rows = new_rows(path, shift, 1, lambda row: row[1] + row[3])
                add_records(logs, namespace, rows, shift)
    return (len(minutes) + 2) * MINUTE


def convert(sources: Path, work: Path, start: int) -> dict[str, dict[str, int]]:
    """Writes each signal's files to `work`, with times from `start`, and returns their totals."""
    names = "IntelligentDDS/Nezha", "apache/pinot", "grafana/loki", "logpai/loghub"
    nezha, pinot, loki, loghub = (Repository(sources, name) for name in names)
    spans, logs = Exports(work, "traces"), Exports(work, "logs")
    duration = max(
        add_system(nezha, "boutique", 2022, spans, logs, start),
        add_system(nezha, "trainticket", 2023, spans, logs, start),
    )

    def add_file(namespace: str, service: str, content: bytes) -> None:
        """Spreads the lines evenly. The added nanosecond keeps them off the bounds of steps."""
        text = content.decode(errors="replace")
        lines = [line.rstrip("\r") for line in text.split("\n") if line.strip()]
        resource = Resource(namespace, service, f"{service}-0", "")
        for number, line in enumerate(lines):
            millis = duration * number // len(lines) // 10**6
            logs.add_record(resource, start + millis * 10**6 + 1, line)

    hadoop = pinot.read("pinot-segment-local/src/test/resources/data/log.jsonl.gz")
    add_file("hadoop", "resourcemanager", gzip.decompress(hadoop))
    for path in loki.paths("pkg/pattern/drain/testdata", r"\.txt$"):
        add_file("grafana", Path(path).stem, loki.read(path))
    for path in loghub.paths(".", r"_2k\.log$"):
        add_file("loghub", path.split("/")[0].lower(), loghub.read(path))
    return {"traces": spans.close(), "logs": logs.close()}
