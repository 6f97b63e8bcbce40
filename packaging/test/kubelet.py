"""Simulates the kubelet and the servers for kubernetes.sh, in the namespace "watch".

usage: kubelet.py API_PORT TOKEN PROGRAM_DIRECTORY

The chart's hooks really run, with the token of their service account, and write to jobs.txt. A
server's pod only gets a status and health checks:

- It crashes if its image has the tag "broken".
- It lags while the file lagging/POD exists, which is deleted with the pod.
- In an upgrade, a new pod also lags until it has failed one health check.
- If its image has the tag "released", it lacks /readyz/current.

stops.txt gets a line for each deleted server, with the other running servers that are not current.
"""

import itertools
import json
import os
import socket
import ssl
import subprocess
import sys
import threading
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

API_PORT, TOKEN, PROGRAM = sys.argv[1:]
API_TLS = ssl.create_default_context(cafile="apiserver.crt")
SERVER_TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
SERVER_TLS.load_cert_chain("apiserver.crt", "apiserver.key")
API = urllib.request.build_opener(
    urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=API_TLS)
)
# Reserves the port that each server uses at its own loopback address.
RESERVATION = socket.create_server(("127.0.0.1", 0))
QUERY_PORT = RESERVATION.getsockname()[1]

addresses = (f"127.0.1.{number}" for number in itertools.count(1))
servers = {}
stopped = set()


def call(method, path, body=None):
    content = "application/merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request(
        f"https://127.0.0.1:{API_PORT}/api/v1/namespaces/watch/{path}",
        json.dumps(body).encode() if body else None,
        {"Authorization": f"Bearer {TOKEN}", "Content-Type": content},
        method=method,
    )
    return API.open(request)


def set_status(pod, status):
    try:
        call("PATCH", f"pods/{pod['metadata']['name']}/status", {"status": status}).read()
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise


class HealthChecks(BaseHTTPRequestHandler):
    def do_GET(self):
        server = self.server
        if self.path == "/readyz/current" and server.tag == "released":
            status = 401
        elif self.path == "/readyz/current" or server.tag == "released":
            status = 200 if server.is_current() else 503
            server.is_catching_up = False
        else:
            status = 200
        self.send_response(status)
        self.send_header("Connection", "close")
        self.send_header("Content-Length", "6")
        self.end_headers()
        self.wfile.write(b"behind" if status == 503 else b"ready\n")

    def log_message(self, *_):
        pass


class Server(ThreadingHTTPServer):
    def __init__(self, pod):
        super().__init__((next(addresses), QUERY_PORT), HealthChecks)
        container = pod["spec"]["containers"][0]
        if container["readinessProbe"]["httpGet"]["scheme"] == "HTTPS":
            self.socket = SERVER_TLS.wrap_socket(self.socket, server_side=True)
        self.name = pod["metadata"]["name"]
        self.release = pod["metadata"]["labels"]["app.kubernetes.io/instance"]
        self.tag = container["image"].rpartition(":")[2]
        self.is_catching_up = self.name in stopped

    def server_bind(self):
        # HTTPServer would look up the address's name.
        self.socket.bind(self.server_address)

    def is_current(self):
        return not self.is_catching_up and not Path("lagging", self.name).exists()


def start_server(pod):
    server = servers[pod["metadata"]["name"]] = Server(pod)
    threading.Thread(target=server.serve_forever, args=(None,), daemon=True).start()
    runs = server.tag != "broken"
    container = {
        "name": "heliograph",
        "image": server.tag,
        "imageID": "",
        "started": runs,
        "ready": runs,
        "restartCount": 0 if runs else 3,
        "state": {"running": {}} if runs else {"waiting": {"reason": "CrashLoopBackOff"}},
    }
    status = {
        "phase": "Running",
        "podIP": server.server_address[0],
        "conditions": [{"type": "Ready", "status": str(runs)}],
        "containerStatuses": [container],
    }
    set_status(pod, status)


def stop_server(name):
    release = servers.pop(name).release
    stopped.add(name)
    Path("lagging", name).unlink(missing_ok=True)
    running = [one for one in servers.values() if one.release == release and one.tag != "broken"]
    behind = "".join(f" while {each.name} lags" for each in running if not each.is_current())
    with open("stops.txt", "a") as stops:
        print(name + behind, file=stops)


def run_hook(pod):
    account = Path(pod["metadata"]["name"])
    account.mkdir()
    path = f"serviceaccounts/{pod['spec']['serviceAccountName']}/token"
    (account / "token").write_text(json.load(call("POST", path, {"spec": {}}))["status"]["token"])
    (account / "namespace").write_text("watch")
    (account / "ca.crt").write_text(Path("apiserver.crt").read_text())
    container = pod["spec"]["containers"][0]
    command = [word.replace("/opt/heliograph", PROGRAM) for word in container["command"]]
    command += [word.replace("--port=4319", f"--port={QUERY_PORT}") for word in container["args"]]
    variables = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": API_PORT}
    with open("jobs.txt", "a") as log:
        process = subprocess.run(
            [*command, f"--account={account}"], env=variables, stdout=log, stderr=log, check=False
        )
    set_status(pod, {"phase": "Failed" if process.returncode else "Succeeded"})


def main():
    # Without a version, the watch fails if the API server's cache is behind etcd.
    for line in call("GET", "pods?watch=true&resourceVersion=0"):
        event = json.loads(line)
        pod = event["object"]
        container = pod["spec"]["containers"][0]["name"]
        if (event["type"], container) == ("ADDED", "heliograph"):
            start_server(pod)
        elif (event["type"], container) == ("DELETED", "heliograph"):
            stop_server(pod["metadata"]["name"])
        elif event["type"] == "ADDED" and container in ("keys", "prepare", "rollout"):
            threading.Thread(target=run_hook, args=(pod,), daemon=True).start()


# The test ends this process and its hooks as one process group.
os.setpgid(0, 0)
main()
