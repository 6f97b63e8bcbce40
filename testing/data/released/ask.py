#!/usr/bin/env python3
"""Runs a fixed set of queries against a server and prints the results as JSON, for comparison.

usage: ask.py QUERY_PORT START_NANOS END_NANOS TRACE_ID... /PATH...

Fields that differ from run to run, such as statistics and cursors, are omitted.
"""

import json
import sys
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterator
from typing import Any

OMITTED = {"statistics", "stats", "nextCursor", "cursor", "elapsedNanos"}
# Fields that a release lacks.
OMITTED |= {"percentileError", "percentileAccuracy", "valueCounts", "minValueCount"}
OMITTED |= {"textQuery", "warningKinds"}
API = "/api/heliograph/v1"
PROMETHEUS = "/prometheus/api/v1"
LOKI = "/loki/loki/api/v1"
RANGE_QUERIES = {
    "values": 'sum by (__name__, job) ({__name__=~"jvm.*|http.*|rpc.*|go.*"})',
    "rates": 'sum by (job) (rate({__name__=~".*_total"}[5m]))',
    "native histograms": (
        'histogram_quantile(0.9, sum by (job) (rate({__name__=~".*duration.*"}[5m])))'
    ),
}


def clean(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: clean(item) for key, item in sorted(value.items()) if key not in OMITTED}
    if isinstance(value, list):
        return [clean(item) for item in value]
    return value


def get(url: str, parameters: dict[str, Any] | None = None, tenant: str | None = None) -> Any:
    headers = {"x-heliograph-consistency": "strong"}
    if tenant:
        headers["x-scope-orgid"] = tenant
    if parameters:
        url += "?" + urllib.parse.urlencode(parameters)
    try:
        with urllib.request.urlopen(urllib.request.Request(url, headers=headers), timeout=60) as r:
            body = r.read().decode()
    except urllib.error.HTTPError as error:
        return {"error": error.code}
    try:
        return clean(json.loads(body))
    except ValueError:
        return [clean(json.loads(line)) for line in body.splitlines() if line.strip()]


def unordered(value: Any) -> Any:
    if isinstance(value, list):
        return sorted(json.dumps(item, sort_keys=True) for item in value)
    return value


def spans_in(value: Any) -> Iterator[Any]:
    if isinstance(value, dict) and "spanId" in value and "name" in value:
        yield value
    elif isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from spans_in(item)


def trace(root: str, trace_id: str, tenant: str | None = None) -> Any:
    return unordered(list(spans_in(get(f"{root}{API}/traces/{trace_id}", tenant=tenant))))


def prometheus(url: str, parameters: dict[str, Any]) -> Any:
    response = get(url, parameters)
    data = response.get("data") if isinstance(response, dict) else None
    if isinstance(data, dict) and "result" in data:
        data["result"] = unordered(data["result"])
    elif isinstance(data, list):
        response["data"] = unordered(data)
    return response


def tempo(url: str, parameters: dict[str, Any]) -> Any:
    response = get(url, parameters)
    # Tempo's name for statistics. In the native API, this field has results.
    response.pop("metrics", None)
    return response


def results(root: str, start: int, end: int, subjects: list[str]) -> dict[str, Any]:
    nanos = {"start": start, "end": end}
    seconds = {"start": start / 1e9, "end": end / 1e9}
    streams = '{service_name=~".+"}'
    series = '{__name__=~".+"}'
    window = (end - start) // 10**9 + 1
    span_counts = "{} | count_over_time() by (resource.service.name, status)"
    record_counts = f"sum by (service_name, detected_level) (count_over_time({streams}[{window}s]))"
    return {
        "services": get(f"{root}{API}/services", nanos),
        "traces": {one: trace(root, one) for one in subjects if not one.startswith("/")},
        "span counts": tempo(f"{root}/tempo/api/metrics/query", {"q": span_counts, **seconds}),
        "record counts": get(f"{root}{LOKI}/query", {"query": record_counts, "time": end}),
        "records with a word": get(
            f"{root}{LOKI}/query_range", {"query": f'{streams} |= "timeout"', **nanos, "limit": 200}
        ),
        "patterns": get(f"{root}{API}/logs/patterns", {"query": "severity:>=error", **nanos}),
        "series": prometheus(f"{root}{PROMETHEUS}/series", {"match[]": series, **seconds}),
        **{
            name: prometheus(
                f"{root}{PROMETHEUS}/query_range", {"query": query, "step": 60, **seconds}
            )
            for name, query in RANGE_QUERIES.items()
        },
        "exemplars": prometheus(
            f"{root}{PROMETHEUS}/query_exemplars", {"query": series, **seconds}
        ),
        "tenant beta": trace(root, "5b8efff798038103d269b633813fc60c", "beta"),
        **{path: get(root + path) for path in subjects if path.startswith("/")},
    }


def main(port: str, start: str, end: str, *subjects: str) -> None:
    found = results(f"http://127.0.0.1:{port}", int(start), int(end), list(subjects))
    print(json.dumps(found, indent=1, sort_keys=True))


if __name__ == "__main__":
    main(*sys.argv[1:])
