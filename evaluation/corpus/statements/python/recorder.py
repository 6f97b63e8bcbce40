"""Runs call sites under the OpenTelemetry SDK, and prints their database spans as JSON lines."""
import json
import re

from opentelemetry import trace
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

SIZES = (1, 2, 3, 7)
WORDS = {1: "AAPL", 2: "o'brien", 3: 'say "hi" -- now', 7: "größe\\7"}
TRANSACTION = re.compile(r"BEGIN|COMMIT")

exporter = InMemorySpanExporter()
provider = TracerProvider(resource=Resource.get_empty())
provider.add_span_processor(SimpleSpanProcessor(exporter))
trace.set_tracer_provider(provider)


def record(**sites):
    """Calls each site with each size and its word. A site's second statement is a site of its own."""
    for site, call in sites.items():
        for size in SIZES:
            exporter.clear()
            call(size, WORDS[size])
            spans = [span for span in exporter.get_finished_spans() if is_statement(span)]
            assert spans, f"{site} made no call"
            for index, span in enumerate(spans):
                attributes = {key: value for key, value in span.attributes.items() if key.startswith("db.")}
                print(json.dumps({"site": f"{site}.{index}", "name": span.name, "attributes": attributes}, ensure_ascii=False))


def is_statement(span):
    return "db.statement" in span.attributes and not TRANSACTION.match(span.attributes["db.statement"])
