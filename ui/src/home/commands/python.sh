mkdir -p hello-otel && cd hello-otel
python3 -m venv .venv && . .venv/bin/activate
pip install opentelemetry-distro opentelemetry-exporter-otlp
opentelemetry-bootstrap -a install
cat > hello.py <<'END'
import logging
from opentelemetry import trace

with trace.get_tracer("hello").start_as_current_span("say hello"):
    logging.warning("hello")
END

export OTEL_SERVICE_NAME=hello
export OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318
export OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf
export OTEL_EXPORTER_OTLP_HEADERS="Authorization=Bearer%20$HELIOGRAPH_TOKEN" # if token
export OTEL_EXPORTER_OTLP_CERTIFICATE="$HELIOGRAPH_CA_FILE" # if tls
export OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE="$CLIENT_CERTIFICATE_FILE" # if certificate
export OTEL_EXPORTER_OTLP_CLIENT_KEY="$CLIENT_KEY_FILE" # if certificate

opentelemetry-instrument python hello.py
