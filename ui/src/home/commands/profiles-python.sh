mkdir -p hello-python && cd hello-python
python3 -m venv .venv
.venv/bin/pip install pyroscope-io==2.0.1 pyroscope-otel==1.1.1 opentelemetry-exporter-otlp-proto-http
cat > hello.py <<'END'
import os
import pyroscope
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor
from pyroscope.otel import PyroscopeSpanProcessor

provider = TracerProvider()
provider.add_span_processor(PyroscopeSpanProcessor())
provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
pyroscope.configure(
    application_name=os.environ["OTEL_SERVICE_NAME"],
    server_address=os.environ["OTEL_EXPORTER_OTLP_ENDPOINT"],
    basic_auth_username="token", # if token
    basic_auth_password=os.environ["HELIOGRAPH_TOKEN"], # if token
    tags={key: str(value) for key, value in provider.resource.attributes.items()},
)

def work():
    total = 0
    for i in range(1_000_000):
        total += i

while True:
    with provider.get_tracer("hello").start_as_current_span("say hello"):
        work()
END

export OTEL_SERVICE_NAME=hello-python
export OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318
export OTEL_EXPORTER_OTLP_HEADERS="Authorization=Bearer%20$HELIOGRAPH_TOKEN" # if token
export OTEL_EXPORTER_OTLP_CERTIFICATE="$HELIOGRAPH_CA_FILE" # if tls
export SSL_CERT_FILE="$HELIOGRAPH_CA_FILE" # if tls

.venv/bin/python hello.py
