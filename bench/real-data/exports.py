"""Writes spans and log records as OTLP requests, and the same rows in ClickHouse's RowBinary."""

import collections
import re
import struct
from pathlib import Path
from typing import NamedTuple

SECOND = 10**9
EXPORT_INTERVAL = 5 * SECOND
ROWS_PER_REQUEST = 1000
SEVERITIES = {"DEBUG": 5, "INFO": 9, "WARN": 13, "ERROR": 17, "FATAL": 21}
LEVEL = re.compile(
    r'(?:^|[ \[]|level=|"(?:level|severity)": ?")(debug|info|warn|error|fatal)(?:ing)?[ \]":]',
    re.IGNORECASE,
)


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def sized(*contents: bytes) -> bytes:
    return b"".join(varint(len(content)) + content for content in contents)


def field(number: int, content: bytes) -> bytes:
    return bytes([number << 3 | 2]) + sized(content)


class Resource:
    def __init__(self, namespace: str, service: str, pod: str, node: str) -> None:
        values = {
            "service.name": service,
            "k8s.namespace.name": namespace,
            "k8s.pod.name": pod,
            "k8s.node.name": node,
        }
        pairs = [(key.encode(), value.encode()) for key, value in values.items() if value]
        attributes = (field(1, field(1, key) + field(2, field(1, value))) for key, value in pairs)
        self.service = service
        self.otlp = field(1, b"".join(attributes))
        # An empty map of attributes, and then the resource's map.
        self.row = b"\0" + varint(len(pairs)) + b"".join(sized(*pair) for pair in pairs)


class Span(NamedTuple):
    trace: str
    span: str
    parent: str
    name: str
    kind: int
    start: int
    end: int


class Exports:
    """Each pod exports every five seconds, and a Collector joins these exports to requests."""

    def __init__(self, work: Path, signal: str) -> None:
        self.requests = (work / f"{signal}.otlp").open("wb")
        self.rows = (work / f"{signal}.rows").open("wb")
        self.waiting: dict[int, dict[Resource, list[tuple[int, bytes]]]] = {}
        self.count = self.payload = 0
        self.services: set[str] = set()

    def add_record(
        self, resource: Resource, nanos: int, body: str, trace: str = "", span: str = ""
    ) -> None:
        found = LEVEL.search(body[:300])
        level = found[1].upper() if found else ""
        time, text = struct.pack("<Q", nanos), body.encode(errors="replace")
        item = b"\x09" + time + field(5, field(1, text))
        if level:
            item += b"\x10" + varint(SEVERITIES[level]) + field(3, level.encode())
        if trace:
            item += field(9, bytes.fromhex(trace)) + field(10, bytes.fromhex(span))
        row = time + sized(trace.encode(), span.encode(), level.encode(), text)
        self._add(resource, nanos, item, row)

    def add_span(self, resource: Resource, span: Span) -> None:
        ids = zip((1, 2, 4), (span.trace, span.span, span.parent))
        item = b"".join(field(number, bytes.fromhex(text)) for number, text in ids if text)
        item += field(5, span.name.encode())
        item += struct.pack("<BBBQBQ", 0x30, span.kind, 0x39, span.start, 0x41, span.end)
        row = struct.pack("<Q", span.start) + sized(*map(str.encode, span[:4]))
        row += struct.pack("<BBQ", span.kind, 0, span.end - span.start)
        self._add(resource, span.end, item, row)

    def _add(self, resource: Resource, finished: int, item: bytes, row: bytes) -> None:
        pods = self.waiting.setdefault(finished // EXPORT_INTERVAL, collections.defaultdict(list))
        pods[resource].append((finished, field(2, item)))
        self.rows.write(row + resource.row)
        self.services.add(resource.service)
        self.count += 1

    def close(self) -> dict[str, int]:
        """Writes the requests, each after its length, and returns the totals."""
        request, rows = b"", 0
        for interval in sorted(self.waiting):
            for resource, items in self.waiting[interval].items():
                scope = field(2, b"".join(item for _, item in sorted(items)))
                request += field(1, resource.otlp + scope)
                rows += len(items)
                if rows >= ROWS_PER_REQUEST:
                    self._write(request)
                    request, rows = b"", 0
        self._write(request)
        self.requests.close()
        self.rows.close()
        return {"rows": self.count, "payload": self.payload, "services": len(self.services)}

    def _write(self, request: bytes) -> None:
        if request:
            self.requests.write(struct.pack("<I", len(request)) + request)
            self.payload += len(request)
