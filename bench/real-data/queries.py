"""Sends the queries of the race, and brings both servers' results to one form."""

import json
import math
from dataclasses import dataclass
from typing import Any

from servers import Server

STEP_SECONDS = 600
LINE_LIMIT = 100
TRACE_LIMIT = 20

# A key has the step's start, if any, and the label values in the order of their names.
type Values = dict[tuple[Any, ...], float]


@dataclass(frozen=True)
class Query:
    """An entry of tuning.toml, which explains the fields."""

    name: str
    sql: list[str]
    form: str = "range"
    words: str = ""
    logql: str = ""
    traceql: str = ""
    tolerance: float = 1e-9

    def ask(self, heliograph: Server, start: int, end: int) -> bytes:
        if self.words:
            times = {"startUnixNano": start * 10**9, "endUnixNano": end * 10**9}
            body = {"query": self.words, "buckets": (end - start) // STEP_SECONDS, "range": times}
            return heliograph.call("/api/heliograph/v1/LogService/GetLogHistogram", body)
        if self.logql:
            text = self.logql.replace("$range", f"{end - start}s")
            if self.form == "instant":
                return heliograph.call("/loki/loki/api/v1/query", query=text, time=end)
            return heliograph.call(
                "/loki/loki/api/v1/query_range",
                query=text,
                start=start + STEP_SECONDS if self.form == "range" else start,
                end=end,
                step=STEP_SECONDS,
                limit=LINE_LIMIT,
            )
        path = {"search": "search", "instant": "metrics/query", "range": "metrics/query_range"}
        extra = {"limit": TRACE_LIMIT} if self.form == "search" else {"step": f"{STEP_SECONDS}s"}
        return heliograph.call(
            f"/tempo/api/{path[self.form]}", q=self.traceql, start=start, end=end, **extra
        )

    def values(self, response: bytes) -> Values:
        result = json.loads(response)
        is_partial = self.words and not result["statistics"].get("complete")
        if is_partial or result.get("status") == "PARTIAL" or result.get("warnings"):
            raise RuntimeError(f"{self.name}: incomplete result: {response[-300:]!r}")
        if self.words:
            return {
                (int(bucket["startUnixNano"]) // 10**9,): sum(map(int, bucket.get("counts", [])))
                for bucket in result["buckets"]
            }
        return self._of_loki(result["data"]["result"]) if self.logql else self._of_tempo(result)

    def _of_loki(self, result: list[Any]) -> Values:
        found: Values = {}
        for series in result:
            if self.form == "search":
                found |= {(int(nanos), line): 1 for nanos, line, *_ in series["values"]}
                continue
            labels = tuple(value for _, value in sorted(series["metric"].items()))
            if self.form == "instant":
                found[labels] = float(series["value"][1])
            for end, value in series.get("values", []):
                found[int(end) - STEP_SECONDS, *labels] = float(value)
        return found

    def _of_tempo(self, result: dict[str, Any]) -> Values:
        found: Values = {(each["traceID"].rjust(32, "0"),): 1 for each in result.get("traces", [])}
        for series in result.get("series", []):
            labels = tuple(
                next(iter(label["value"].values()))
                for label in sorted(series.get("labels", []), key=lambda label: label["key"])
                if label["key"] not in ("p", "__name__")
            )
            if self.form == "instant":
                found[labels] = float(series.get("value", 0))
            for sample in series.get("samples", []):
                end = int(sample["timestampMs"]) // 1000
                found[end - STEP_SECONDS, *labels] = float(sample.get("value", 0))
        return found

    def compare(self, ours: Values, response: bytes) -> None:
        """Fails if ClickHouse has another value. Zeros and empty labels count as missing."""
        theirs: Values = {}
        for line in response.splitlines():
            row = tuple(json.loads(line).values())
            if self.form == "search":
                theirs[row] = 1
            else:
                theirs[tuple(part for part in row[:-1] if part != "")] = float(row[-1])
        keys = ours.keys() | theirs.keys()
        if self.form == "search" and len(ours) == len(theirs) == LINE_LIMIT:
            # Several lines can have the last time.
            keys = {key for key in keys if key[0] > min(keys)[0]}
        for key in keys:
            value = 0 if math.isnan(ours.get(key, 0)) else ours.get(key, 0)
            if not math.isclose(value, theirs.get(key, 0), rel_tol=self.tolerance):
                raise RuntimeError(
                    f"{self.name}: {key!s:.200} is {value}, but {theirs.get(key)} in ClickHouse"
                )


def ask_sql(clickhouse: Server, database: str, sql: str) -> bytes:
    step = f"toUnixTimestamp(toStartOfInterval(time, INTERVAL {STEP_SECONDS} SECOND))"
    return clickhouse.call("/query", database=database, sql=sql.replace("$step", step))
