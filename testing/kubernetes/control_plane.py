"""Runs a Kubernetes control plane on loopback, with its files in the current directory."""

import json
import os
import secrets
import socket
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

TIMEOUT_SECONDS = 240


def unused_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def kubectl(arguments: str, stdin: str = "") -> str:
    return subprocess.check_output(["kubectl", *arguments.split()], input=stdin, text=True)


class ControlPlane(ExitStack):
    """Kills the programs that it has started when it is closed."""

    def __init__(self) -> None:
        super().__init__()
        self.port = unused_port()
        self.url = f"https://127.0.0.1:{self.port}"
        self.token = secrets.token_hex()
        self.programs: dict[str, subprocess.Popen[bytes]] = {}
        # Without these, kubectl and helm would use the user's cluster and files.
        os.environ["KUBECONFIG"] = self.kubeconfig("admin", self.token)
        for name in ("KUBECACHEDIR", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"):
            os.environ[name] = os.path.abspath("cache")

    def start(self) -> None:
        Path("tokens.csv").write_text(f"{self.token},admin,1,system:masters\n")
        subprocess.run(["openssl", "genrsa", "-out", "accounts.key", "2048"], check=True)
        self.run(
            "etcd --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0"
            " --listen-peer-urls unix://peer:0 --unsafe-no-fsync"
        )
        self.run(
            f"kube-apiserver --etcd-servers unix://{os.getcwd()}/client:0 --secure-port {self.port}"
            " --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --cert-dir ."
            " --endpoint-reconciler-type none --token-auth-file tokens.csv"
            " --service-account-issuer https://localhost --service-account-key-file accounts.key"
            " --service-account-signing-key-file accounts.key --authorization-mode RBAC"
        )
        self.wait("the API server is ready", self.is_ready)
        for program in ("kube-controller-manager", "kube-scheduler"):
            self.run(f"{program} --kubeconfig admin.json --secure-port 0 --leader-elect=false")

    def is_ready(self) -> bool:
        try:
            return bool(self.request("GET", "/readyz"))
        except OSError:
            return False

    def run(self, command: str, **variables: str) -> None:
        words = command.split()
        with open(f"{words[0]}.log", "w") as log:
            process = subprocess.Popen(words, stdout=log, stderr=log, env=os.environ | variables)
        self.programs[words[0]] = self.enter_context(process)
        self.callback(process.kill)

    def wait(self, description: str, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not condition():
            for name, process in self.programs.items():
                if process.poll() is not None:
                    raise RuntimeError(f"{name} exited: {Path(f'{name}.log').read_text()[-2000:]}")
            if time.monotonic() > deadline:
                raise TimeoutError(f"waited {TIMEOUT_SECONDS} s until {description}")
            time.sleep(1)

    def request(self, method: str, path: str, body: object = None) -> Any:
        form = "strategic-merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{form}"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, headers, method=method)
        trust = ssl.create_default_context(cafile="apiserver.crt")
        with urllib.request.urlopen(request, context=trust, timeout=TIMEOUT_SECONDS) as response:
            is_json = response.headers.get_content_type() == "application/json"
            return json.load(response) if is_json else response.read()

    def kubeconfig(self, user: str, token: str) -> str:
        """Writes a user's configuration, and returns its path."""
        cluster = {"server": self.url, "certificate-authority": "apiserver.crt"}
        config = {
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": user, "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": user}}],
            "current-context": "test",
        }
        Path(f"{user}.json").write_text(json.dumps(config))
        return os.path.abspath(f"{user}.json")
