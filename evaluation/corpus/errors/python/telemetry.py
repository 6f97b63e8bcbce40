"""Records an exception with the SDK, and prints the attributes of the event."""

import json

from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider

tracer = TracerProvider(resource=Resource({})).get_tracer("corpus")


def record(error):
    with tracer.start_span("request") as span:
        span.record_exception(error)
    print(json.dumps(dict(span.events[0].attributes)), flush=True)
