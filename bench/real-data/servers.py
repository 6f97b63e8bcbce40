"""Starts the servers of the race, and measures their CPU time."""

import contextlib
import json
import socket
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SETTINGS = (
    "self-telemetry=false",
    "warm-up=false",
    "detection.enabled=false",
    "ingest-log.lanes=1",
    "query.column-cache-size=0",
    "query.result-cache-size=0",
)
IDLE_CORES = 0.1


@dataclass(frozen=True)
class Server:
    process: subprocess.Popen[bytes]
    port: int

    def call(self, path: str, body: object = None, **parameters: object) -> bytes:
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}{path}?{urllib.parse.urlencode(parameters)}",
            json.dumps(body).encode() if body else None,
            {"Cache-Control": "no-cache", "Content-Type": "application/json"},
        )
        with urllib.request.urlopen(request, timeout=600) as response:
            return bytes(response.read())

    def _cpu_nanos(self) -> dict[str, int]:
        found = {}
        for task in Path(f"/proc/{self.process.pid}/task").iterdir():
            with contextlib.suppress(OSError):  # The thread has ended.
                if "Compiler" not in (task / "comm").read_text():
                    found[task.name] = int((task / "schedstat").read_text().split()[0])
        return found

    def cost(self, action: Callable[[], object]) -> int:
        """The CPU nanoseconds of all threads during an action, except the JVM's compilers."""
        before = self._cpu_nanos()
        action()
        return sum(nanos - before.get(task, 0) for task, nanos in self._cpu_nanos().items())

    def await_idle(self) -> None:
        while self.cost(lambda: time.sleep(3)) > IDLE_CORES * 3e9:
            pass


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


@contextlib.contextmanager
def running(command: list[str], log: Path, port: int, ready: str) -> Iterator[Server]:
    with log.open("a") as out, subprocess.Popen(command, stdout=out, stderr=out) as process:
        try:
            server = Server(process, port)
            while process.poll() is None:
                with contextlib.suppress(OSError):
                    server.call(ready)
                    break
                time.sleep(0.5)
            else:
                raise RuntimeError(f"{command[0]} did not start: see {log}")
            yield server
        finally:
            process.terminate()


def heliograph(
    work: Path, otlp_port: int, *settings: str
) -> contextlib.AbstractContextManager[Server]:
    ports = {"otlp-grpc": free_port(), "otlp-http": otlp_port, "query": free_port()}
    command = [str(ROOT / "heliograph"), "run", f"--data-dir={work / 'heliograph'}"]
    command += [f"--{name}-address=127.0.0.1:{port}" for name, port in ports.items()]
    command += [f"--set={setting}" for setting in SETTINGS + settings]
    return running(command, work / "heliograph.log", ports["query"], "/readyz/queries")


def clickhouse(work: Path, python: str) -> contextlib.AbstractContextManager[Server]:
    port, script = free_port(), ROOT / "bench/clickhouse/server.py"
    command = [python, "-B", str(script), str(work / "clickhouse"), str(port)]
    return running(command, work / "clickhouse.log", port, "/health")
