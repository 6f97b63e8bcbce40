"""Replaces the kubelets: reports the statuses of nodes and pods, but runs no container."""

import hashlib
import threading
import time
from collections import Counter
from typing import Any
from urllib.error import HTTPError

from control_plane import ControlPlane

Json = dict[str, Any]

START_SECONDS = 10
CRASH_SECONDS = 5
BACKOFF_SECONDS_MAX = 300


def stamp(seconds: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def waiting(reason: str) -> Json:
    return {"state": {"waiting": {"reason": reason}}}


def running(since: float) -> Json:
    return {"state": {"running": {"startedAt": stamp(since)}}}


def crash_loop(start: float, now: float, reason: str) -> Json:
    """The container ends 5 s after each start, and waits 10 s, 20 s, 40 s and so on."""
    status: Json = {"restartCount": 0}
    while now >= (end := start + CRASH_SECONDS):
        code = 137 if reason == "OOMKilled" else 1
        status["lastState"] = {
            "terminated": {"reason": reason, "exitCode": code, "finishedAt": stamp(end)}
        }
        start = end + min(10 << status["restartCount"], BACKOFF_SECONDS_MAX)
        if now < start:
            return status | waiting("CrashLoopBackOff")
        status["restartCount"] += 1
    return status | running(start)


class Kubelets(threading.Thread):
    """A pod starts in 10 s. An image with the tag "missing" cannot be pulled, and a Job succeeds."""

    def __init__(self, plane: ControlPlane) -> None:
        super().__init__(daemon=True)
        self.plane = plane
        self.stopping = threading.Event()
        self.live_nodes: list[str] = []
        # The time of the first crash and its reason, by the pod's name.
        self.crashes: dict[str, tuple[float, str]] = {}
        self.starts: dict[str, float] = {}
        self.reported: dict[str, Json] = {}
        self.event_counts: Counter[str] = Counter()

    def add_node(self, name: str, *taints: str) -> None:
        size = {"cpu": "16", "memory": "32Gi", "pods": "110"}
        node = {
            "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
            "spec": {"taints": [{"key": key, "effect": "NoSchedule"} for key in taints]},
            "status": {"capacity": size, "allocatable": size},
        }
        self.plane.request("POST", "/api/v1/nodes", node)
        self.live_nodes.append(name)

    def run(self) -> None:
        while not self.stopping.wait(3):
            for node in list(self.live_nodes):
                ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": stamp(time.time())}
                self.plane.request(
                    "PATCH", f"/api/v1/nodes/{node}/status", {"status": {"conditions": [ready]}}
                )
            for pod in self.plane.request("GET", "/api/v1/pods")["items"]:
                try:
                    if pod["spec"].get("nodeName") in self.live_nodes:
                        self.report(pod)
                except HTTPError as error:
                    # A controller can delete a pod after it was listed.
                    if error.code != 404:
                        raise RuntimeError(error.read()) from error

    def stop(self) -> None:
        self.stopping.set()
        self.join()

    def report(self, pod: Json) -> None:
        meta = pod["metadata"]
        path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
        if "deletionTimestamp" in meta:
            self.plane.request("DELETE", path, {"gracePeriodSeconds": 0})
        elif (status := self.status(pod)) != self.reported.get(meta["uid"]):
            self.plane.request("PATCH", f"{path}/status", {"status": status})
            self.reported[meta["uid"]] = status
            container = status["containerStatuses"][0]
            reason = container["state"].get("waiting", {}).get("reason")
            if reason == "ErrImagePull":
                self.warn(meta, "Failed", f'Failed to pull image "{container["image"]}": not found')
            elif reason == "CrashLoopBackOff":
                name = f"{meta['name']}_{meta['namespace']}({meta['uid']})"
                self.warn(
                    meta, "BackOff", f"Back-off restarting failed container app in pod {name}"
                )

    def status(self, pod: Json) -> Json:
        uid, spec = pod["metadata"]["uid"], pod["spec"]["containers"][0]
        start = self.starts.setdefault(uid, time.time() + START_SECONDS)
        phase, state = self.container(pod, start, time.time())
        container = {
            "name": spec["name"],
            "image": spec["image"],
            "ready": False,
            "restartCount": 0,
        } | state
        if phase != "Pending":
            digest = hashlib.sha256(f"{uid} {container['restartCount']}".encode()).hexdigest()
            container["containerID"] = f"containerd://{digest}"
        ready = str(container["ready"])
        return {
            "phase": phase,
            "startTime": stamp(start - START_SECONDS),
            "conditions": [{"type": one, "status": ready} for one in ("Ready", "ContainersReady")],
            "containerStatuses": [container],
        }

    def container(self, pod: Json, start: float, now: float) -> tuple[str, Json]:
        """The pod's phase, and the status of its container."""
        if now < start:
            return "Pending", waiting("ContainerCreating")
        if pod["spec"]["containers"][0]["image"].endswith(":missing"):
            return "Pending", waiting(
                "ErrImagePull" if (now - start) % 100 < 15 else "ImagePullBackOff"
            )
        if crash := self.crashes.get(pod["metadata"]["name"]):
            return "Running", crash_loop(crash[0] - CRASH_SECONDS, now, crash[1])
        if pod["spec"]["restartPolicy"] == "Never" and now > start + START_SECONDS:
            return "Succeeded", {"state": {"terminated": {"reason": "Completed", "exitCode": 0}}}
        return "Running", running(start) | {"ready": True}

    def warn(self, meta: Json, reason: str, message: str) -> None:
        """Like a kubelet, updates the count of an event that repeats."""
        name = f"{meta['name']}.{reason.lower()}"
        self.event_counts[name] += 1
        event = {
            "metadata": {"name": name},
            "involvedObject": {"kind": "Pod"}
            | {key: meta[key] for key in ("namespace", "name", "uid")},
            "type": "Warning",
            "reason": reason,
            "message": message,
            "source": {"component": "kubelet"},
            "count": self.event_counts[name],
            "lastTimestamp": stamp(time.time()),
        }
        self.plane.request("PUT", f"/api/v1/namespaces/{meta['namespace']}/events/{name}", event)
