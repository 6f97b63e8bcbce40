"""Runs a cluster with faults and healthy changes until SIGTERM. See README.md.

usage: scenario.py CHART OTLP_GRPC_URL QUERY_URL [--capture]
"""

import itertools
import signal
import sys
import time

import capture
import collectors
from control_plane import ControlPlane, kubectl
from kubelets import Json, Kubelets

APPS = "/apis/apps/v1/namespaces/shop"
PODS = "/api/v1/namespaces/shop/pods"
REPLICAS = {"web": 2, "search": 1, "checkout": 2, "cart": 3, "pricing": 1, "reports": 3}


def workload(name: str, replicas: int, **pod: object) -> Json:
    limits = {"cpu": "500m", "memory": "512Mi"}
    container = {
        "name": "app",
        "image": f"registry.example/{name}:1",
        "resources": {"limits": limits},
    }
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **pod}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"metadata": {"name": name}, "spec": spec}


def deploy(plane: ControlPlane, kubelets: Kubelets) -> None:
    """Only ledger runs on node-c, and only reports on node-d."""
    for node in ("node-a", "node-b"):
        kubelets.add_node(node)
    dedicated: dict[str, Json] = {}
    for name, node in (("ledger", "node-c"), ("reports", "node-d")):
        kubelets.add_node(node, name)
        dedicated[name] = {
            "tolerations": [{"key": name}],
            "nodeSelector": {"kubernetes.io/hostname": node},
        }
    kubectl("create namespace shop")
    for name, replicas in REPLICAS.items():
        deployment = workload(name, replicas, **dedicated.get(name, {}))
        plane.request("POST", f"{APPS}/deployments", deployment)
    plane.request("POST", f"{APPS}/statefulsets", workload("ledger", 1, **dedicated["ledger"]))
    kubectl("-n shop autoscale deployment search --min 1 --max 1")


def settle(plane: ControlPlane, name: str, replicas: int) -> None:
    def is_settled() -> bool:
        deployment = plane.request("GET", f"{APPS}/deployments/{name}")
        status = deployment["status"]
        counts = {status.get(key) for key in ("replicas", "updatedReplicas", "availableReplicas")}
        return (
            counts == {replicas}
            and status["observedGeneration"] == deployment["metadata"]["generation"]
        )

    plane.wait(f"{name} has {replicas} current pods", is_settled)


def change_harmlessly(plane: ControlPlane, number: int) -> None:
    """A rollout and autoscaling. The autoscaler has no metrics, so its bounds move it."""
    replicas = 3 if number % 2 else 1
    bounds = {"spec": {"minReplicas": replicas, "maxReplicas": replicas}}
    plane.request(
        "PATCH", "/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers/search", bounds
    )
    kubectl(f"-n shop set env deployment/web REVISION={number}")
    settle(plane, "web", REPLICAS["web"])
    settle(plane, "search", replicas)


def two_pods(plane: ControlPlane, name: str) -> list[str]:
    pods = plane.request("GET", f"{PODS}?labelSelector=app%3D{name}")["items"]
    return [pod["metadata"]["name"] for pod in pods[:2]]


def start_faults(plane: ControlPlane, kubelets: Kubelets) -> None:
    kubectl("-n shop set image deployment/checkout app=registry.example/checkout:missing")
    plane.request(
        "PATCH", "/api/v1/nodes/node-d/status", {"status": {"allocatable": {"cpu": "500m"}}}
    )
    for pod in two_pods(plane, "reports"):
        plane.request("DELETE", f"{PODS}/{pod}")
    for name, reason in (("cart", "Error"), ("pricing", "OOMKilled")):
        for pod in two_pods(plane, name):
            kubelets.crashes[pod] = (time.time(), reason)
    kubelets.live_nodes.remove("node-c")


def run(plane: ControlPlane, chart: str, grpc_url: str, query_url: str, *options: str) -> None:
    plane.start()
    kubelets = Kubelets(plane)
    deploy(plane, kubelets)
    kubelets.start()
    plane.callback(kubelets.stop)
    metrics_url = collectors.start_prometheus(plane, query_url)
    capture_url = capture.start(metrics_url) if "--capture" in options else None
    collectors.start_collector(plane, collectors.install_chart(chart, grpc_url), capture_url)
    kubectl("-n shop create job backup --image registry.example/backup:1")
    change_harmlessly(plane, 1)
    kubectl("-n shop wait job backup --for condition=Complete --timeout 240s")
    kubectl("drain node-b --ignore-daemonsets --pod-selector !job-name")
    for name in ("checkout", "cart", "pricing", "reports"):
        settle(plane, name, REPLICAS[name])
    start_faults(plane, kubelets)
    print(f"the faults started at {time.time():.0f}", flush=True)
    # Back to back, so that web and search nearly always have a pod that is not ready.
    for number in itertools.count(2):
        change_harmlessly(plane, number)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with ControlPlane() as control_plane:
        run(control_plane, *sys.argv[1:])
