"""A reader's terminal, on free ports."""

import contextlib
import os
import random
import re
import shlex
import signal
import socket
import subprocess
import threading
from pathlib import Path

TIMEOUT_SECONDS = 300

_PORT = re.compile(r"(?:(?<=127\.0\.0\.1:)|(?<=localhost:)|(?<=--port ))\d+")
_FOREIGN_URL = re.compile(r"\w+://(?!(?:127\.0\.0\.1|localhost):\d)\S+")

# Below the ephemeral range, so that no outgoing connection takes a port before its server does.
_candidate_ports = random.sample(range(29000, 30000), 1000)

# Binding the UDP port with the same number reserves a TCP port, as in Java's ReservedPorts.
_claims: list[socket.socket] = []


class Failure(Exception):
    """A command did not do what the page says."""


def _free_port() -> int:
    while True:
        port = _candidate_ports.pop()
        claim = socket.socket(type=socket.SOCK_DGRAM)
        _claims.append(claim)
        with socket.socket() as probe, contextlib.suppress(OSError):
            claim.bind(("127.0.0.1", port))
            probe.bind(("127.0.0.1", port))
            return port


class Terminal:
    """One Bash session, so that variables and jobs persist between commands.

    Each port in a command is replaced with a free one. The output of commands goes to numbered
    files in the directory `logs`.
    """

    def __init__(self, directory: Path, logs: Path) -> None:
        self.directory = directory
        self._logs = logs
        self._commands = 0
        self._ports: dict[str, int] = {}
        self._servers: list[subprocess.Popen[str]] = []
        (logs / ".curlrc").write_text("fail-with-body\nno-progress-meter\nnoproxy = *\n")
        self._environment = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("HELIOGRAPH_", "OTEL_")) or name == "HELIOGRAPH_JAVA_HOME"
        } | {
            "CURL_HOME": str(logs),
            "no_proxy": os.environ.get("no_proxy", "localhost") + ",127.0.0.1",
            "HELIOGRAPH_OTLP_GRPC_ADDRESS": self.on_free_ports("127.0.0.1:4317"),
            "HELIOGRAPH_OTLP_HTTP_ADDRESS": self.on_free_ports("127.0.0.1:4318"),
            "HELIOGRAPH_QUERY_ADDRESS": self.on_free_ports("127.0.0.1:4319"),
            "HELIOGRAPH_URL": self.on_free_ports("http://127.0.0.1:4319"),
            # These servers live for seconds, which the optimizing compiler would not repay.
            "HELIOGRAPH_JAVA_OPTS": "-XX:TieredStopAtLevel=1",
            "OTEL_BSP_SCHEDULE_DELAY": "200",
            "OTEL_BLRP_SCHEDULE_DELAY": "200",
            "OTEL_EXPERIMENTAL_RESOURCE_DETECTORS": "otel",
        }
        self._shell = subprocess.Popen(
            ["bash", "-o", "pipefail"],
            cwd=directory,
            env=self._environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
            start_new_session=True,
        )

    def port(self, documented: str) -> str:
        """The free port that stands for a port of the documentation."""
        if documented not in self._ports:
            self._ports[documented] = _free_port()
        return str(self._ports[documented])

    def on_free_ports(self, text: str) -> str:
        return _PORT.sub(lambda port: self.port(port[0]), text)

    def run(self, command: str) -> tuple[int, str]:
        """Returns the command's exit status and output."""
        assert self._shell.stdin and self._shell.stdout
        command, log = self._prepare(command)
        self._shell.stdin.write(
            f"{{ {command}\n}} >{shlex.quote(str(log))} 2>&1 </dev/null; echo $?\n"
        )
        self._shell.stdin.flush()
        watchdog = threading.Timer(TIMEOUT_SECONDS, _kill_group, [self._shell.pid])
        watchdog.start()
        status = self._shell.stdout.readline()
        watchdog.cancel()
        if not status:
            raise Failure(f"the shell exited, or the command ran for {TIMEOUT_SECONDS} s: {log}")
        return int(status), log.read_text()

    def start(self, command: str) -> None:
        """Runs an endless command as if in another terminal, until `close`."""
        command, log = self._prepare(command)
        with log.open("w") as output:
            self._servers.append(
                subprocess.Popen(
                    ["bash", "-c", "exec " + command],
                    cwd=self.directory,
                    env=self._environment,
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=output,
                    text=True,
                    start_new_session=True,
                )
            )

    def require_servers_running(self) -> None:
        for server in self._servers:
            if server.poll() is not None:
                raise Failure(f"{server.args!r} exited with status {server.returncode}")

    def _prepare(self, command: str) -> tuple[str, Path]:
        if url := _FOREIGN_URL.search(command):
            raise Failure(f"{url[0]} is not a loopback port; add a Step that replaces the command")
        self._commands += 1
        return self.on_free_ports(command), self._logs / f"{self._commands}.txt"

    def close(self) -> None:
        for process in [self._shell, *self._servers]:
            _kill_group(process.pid)
            process.wait()


def _kill_group(leader: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(leader, signal.SIGKILL)
