"""Runs the programs that send a cluster's telemetry. Each way to collect it has its own tenant."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any

from control_plane import ControlPlane, kubectl, unused_port

SHOWN = Path(__file__).resolve().parent.parent / "clients/shown.sh"
EXPORTER = "otlp_grpc/heliograph"
# The receivers of events that the chart does not use by default, by tenant.
EVENT_RECEIVERS: dict[str, tuple[str, dict[str, Any]]] = {
    "events": ("k8s_events", {}),
    "pulled": ("k8s_objects/pull", {"objects": [{"name": "events", "interval": "4m"}]}),
}


def install_chart(chart: str, grpc_url: str) -> Any:
    """Runs the commands of "Send data", and returns the configuration of the cluster's Collector."""
    script = subprocess.check_output(["sh", SHOWN, "kubernetes.sh", grpc_url], text=True)
    script = re.sub("helm repo add .*", "", script).replace(
        "open-telemetry/opentelemetry-collector", '"$0"'
    )
    subprocess.run(["sh", "-ec", script, chart], check=True, stdout=subprocess.DEVNULL)
    relay = kubectl("get configmap otel-cluster -n otel -o jsonpath={.data.relay}")
    # Python has no YAML parser, and kubectl converts any object.
    config = json.loads(
        kubectl("label --local -f - a=b -o json", f"apiVersion: v1\nkind: Any\n{relay}")
    )
    return {key: config[key] for key in ("receivers", "processors", "exporters", "service")}


def start_collector(plane: ControlPlane, config: Any, capture_url: str | None) -> None:
    """Runs it with the chart's permissions, but without the components that listen on a port."""
    receivers = {name: one for name, one in config["receivers"].items() if name.startswith("k8s")}
    pipelines = {
        f"{signal}/collector": config["service"]["pipelines"][signal]
        for signal in ("metrics", "logs")
    }
    for tenant, (name, receiver) in EVENT_RECEIVERS.items():
        receivers[name] = receiver
        pipelines[f"logs/{tenant}"] = pipelines["logs/collector"] | {"receivers": [name]}
    for component in (*receivers.values(), config["processors"]["k8s_attributes"]):
        component["auth_type"] = "kubeConfig"
    exporters: dict[str, Any] = {}
    for name, pipeline in pipelines.items():
        assert pipeline["exporters"] == [EXPORTER], pipeline
        tenant = name.split("/")[1]
        own = {
            f"otlp_grpc/{tenant}": config["exporters"][EXPORTER]
            | {"headers": {"X-Scope-OrgID": tenant}}
        }
        if capture_url:
            own[f"otlp_http/{tenant}"] = {"endpoint": f"{capture_url}/{tenant}", "encoding": "json"}
        exporters |= own
        pipeline["exporters"] = list(own)
        pipeline["receivers"] = [one for one in pipeline["receivers"] if one in receivers]
    service = {"pipelines": pipelines, "telemetry": {"metrics": {"level": "none"}}}
    config |= {"receivers": receivers, "exporters": exporters, "service": service}
    Path("collector.json").write_text(json.dumps(config))
    account = plane.kubeconfig("otel", kubectl("create token otel-cluster -n otel").strip())
    plane.run("otelcol-k8s --config collector.json", KUBECONFIG=account)
    plane.wait(
        "the Collector is ready",
        lambda: "Everything is ready" in Path("otelcol-k8s.log").read_text(),
    )


def start_prometheus(plane: ControlPlane, query_url: str) -> str:
    """Also starts kube-state-metrics, and returns the URL of its metrics."""
    port = unused_port()
    plane.run(
        f"kube-state-metrics --kubeconfig admin.json --host 127.0.0.1 --port {port}"
        f" --telemetry-host 127.0.0.1 --telemetry-port {unused_port()}"
    )
    targets = [{"targets": [f"127.0.0.1:{port}"]}]
    config = {
        "global": {"scrape_interval": "30s"},
        "scrape_configs": [{"job_name": "kube-state-metrics", "static_configs": targets}],
        # The default tenant, because Debian 12's Prometheus does not send configured headers.
        "remote_write": [{"url": f"{query_url}/prometheus/api/v1/write"}],
    }
    Path("prometheus.json").write_text(json.dumps(config))
    plane.run(
        "prometheus --config.file prometheus.json --storage.tsdb.path tsdb --web.listen-address 127.0.0.1:0"
    )
    return f"http://127.0.0.1:{port}/metrics"
