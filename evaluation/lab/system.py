"""Starts and stops the processes of the lab."""

import json
import os
import random
import shutil
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from mocks import Provider, Recorder
from topology import (
    BROKER,
    CACHE,
    CUSTOMERS,
    DATABASES,
    LOAD,
    PROVIDERS,
    QUEUES,
    ROWS,
    SERVICES,
    TABLES,
)

SOURCES = Path(__file__).parent
Process = subprocess.Popen[bytes]
processes: list[Process] = []
ports_in_use: set[int] = set()
PORTS = range(*map(int, os.environ.get("LAB_PORT_RANGE", "12000-30000").split("-")))


def free_port() -> int:
    """A port below the ephemeral range, so that no client takes it while its server is down."""
    while True:
        port = random.choice(PORTS)
        with suppress(OSError), socket.create_server(("127.0.0.1", port)):
            if port not in ports_in_use:
                ports_in_use.add(port)
                return port


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def spawn(
    command: list[str],
    home: Path,
    is_ready: Callable[[], bool],
    env: dict[str, str] | None = None,
    user: str | None = None,
) -> Process:
    home.mkdir(parents=True, exist_ok=True)
    with (home / "output.log").open("ab") as output:
        process = subprocess.Popen(
            command,
            cwd=home,
            env={"PATH": os.environ["PATH"], **(env or {})},
            user=user,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )
    processes.append(process)
    deadline = time.monotonic() + 300
    while not is_ready():
        if process.poll() is not None or time.monotonic() > deadline:
            raise RuntimeError(f"{command[0]} did not start; see {home}/output.log")
        time.sleep(0.1)
    return process


def stop_all() -> None:
    for process in processes:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGCONT)
            # On SIGQUIT, PostgreSQL stops its sessions and frees its shared memory.
            is_postgres = str(process.args).startswith("['postgres'")
            os.killpg(process.pid, signal.SIGQUIT if is_postgres else signal.SIGKILL)


def start_broker(home: Path, vhosts: list[str]) -> int:
    """Starts RabbitMQ with a virtual host for each copy of the system, and returns its port."""
    port, mapper = free_port(), free_port()
    spawn(
        ["epmd", "-address", "127.0.0.1", "-port", str(mapper)], home, lambda: is_listening(mapper)
    )
    (home / "definitions.json").write_text(
        json.dumps(
            {
                "vhosts": [{"name": vhost} for vhost in vhosts],
                "users": [{"name": "guest", "password": "guest", "tags": ""}],
                "permissions": [
                    {"user": "guest", "vhost": v, "configure": ".*", "write": ".*", "read": ".*"}
                    for v in vhosts
                ],
                "queues": [
                    {"name": q, "vhost": v, "durable": True, "auto_delete": False}
                    for q in QUEUES
                    for v in vhosts
                ],
            }
        )
    )
    (home / "rabbitmq.conf").write_text(
        f"listeners.tcp.1 = 127.0.0.1:{port}\nload_definitions = {home}/definitions.json\n"
        "distribution.listener.interface = 127.0.0.1\ncollect_statistics_interval = 600000\n"
    )
    spawn(
        ["rabbitmq-server"],
        home,
        lambda: is_listening(port),
        {
            "HOME": str(home),
            "ERL_EPMD_PORT": str(mapper),
            "RABBITMQ_NODENAME": "lab@localhost",
            "RABBITMQ_DIST_PORT": str(free_port()),
            "RABBITMQ_CONFIG_FILE": f"{home}/rabbitmq.conf",
            "RABBITMQ_MNESIA_BASE": f"{home}/data",
            "RABBITMQ_LOG_BASE": str(home),
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{home}/plugins",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none",
        },
    )
    return port


class Database:
    """A PostgreSQL server with the tables of one host."""

    USER = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses to run as root.

    def __init__(self, name: str, home: Path) -> None:
        self.home, self.port = home, free_port()
        home.mkdir(parents=True)
        if self.USER:
            shutil.chown(home, self.USER)
        subprocess.run(
            ["initdb", "--no-sync", "-A", "trust", "-U", "lab", "data"],
            cwd=home,
            user=self.USER,
            stdout=subprocess.DEVNULL,
            check=True,
        )
        self.start()
        for table in (table for table, host in TABLES.items() if host == name):
            self.run(
                f"CREATE TABLE {table} AS SELECT n AS id, n AS ref, 0 AS state"
                f" FROM generate_series(0, {ROWS}) n",
                f"CREATE INDEX {table}_ref ON {table} (ref)",
                f"ANALYZE {table}",
            )

    def start(self) -> None:
        settings = [
            "listen_addresses=127.0.0.1",
            f"port={self.port}",
            "unix_socket_directories=",
            "fsync=off",
            "statement_timeout=1500",
            "autovacuum=off",
            "max_parallel_workers_per_gather=0",
        ]
        self.process = spawn(
            ["postgres", "-D", "data", *(f"--{setting}" for setting in settings)],
            self.home,
            lambda: is_listening(self.port) and self.session("SELECT").wait() == 0,
            user=self.USER,
        )

    def session(self, *statements: str) -> Process:
        commands = [
            "SET statement_timeout = 0",
            "SET default_transaction_read_only = off",
            *statements,
        ]
        return subprocess.Popen(
            [
                "psql",
                "-X",
                "-v",
                "ON_ERROR_STOP=1",
                f"postgresql://lab@127.0.0.1:{self.port}/postgres",
                *(f"--command={command}" for command in commands),
            ],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def run(self, *statements: str) -> None:
        if self.session(*statements).wait():
            raise RuntimeError(f"{statements} failed; see {self.home}/output.log")


class System:
    """One copy of the system, with its own recording."""

    def __init__(self, home: Path, tools: Path, broker_port: int, load: float) -> None:
        self.home, self.tools, self.work = home, tools, home / "work"
        self.work.mkdir(parents=True)
        self.recorder = Recorder(home / "recording.bin")
        self.providers = {name: Provider() for name in PROVIDERS}
        self.databases = {name: Database(name, self.work / name) for name in DATABASES}
        self.ports = {
            name: [free_port() for _ in range(service.replicas)]
            for name, service in SERVICES.items()
        }
        self.ports |= {name: [provider.port] for name, provider in self.providers.items()}
        self.ports |= {name: [database.port] for name, database in self.databases.items()}
        self.ports |= {CACHE: [free_port()], BROKER: [broker_port]}
        (self.work / "hosts").write_text(
            f"127.0.0.1 localhost {socket.gethostname()} {' '.join(self.ports)}\n"
        )
        self.cache = spawn(
            [
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                str(self.ports[CACHE][0]),
                "--save",
                "",
            ],
            self.work / CACHE,
            lambda: is_listening(self.ports[CACHE][0]),
        )
        self.releases = dict.fromkeys(SERVICES, 0)
        self.instances = {
            (name, replica): self.start(name, replica)
            for name, service in SERVICES.items()
            for replica in range(service.replicas)
        }
        self.load_factor = 1.0
        for name, route, rate in LOAD:
            entry = (name, route, rate * load)
            threading.Thread(target=self.send_load, args=entry, daemon=True).start()

    def instance_home(self, name: str, replica: int) -> Path:
        return self.work / f"{name}-{replica + 1}"

    def start(self, name: str, replica: int, defect: str = "") -> Process:
        service, home = SERVICES[name], self.instance_home(name, replica)
        (home / "ready").unlink(missing_ok=True)
        command = [
            f"{self.tools}/venv/bin/opentelemetry-instrument",
            f"{self.tools}/venv/bin/python",
            f"{SOURCES}/service.py",
        ]
        if service.is_java:
            command = [
                "java",
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                f"-javaagent:{self.tools}/lib/opentelemetry-javaagent.jar",
                f"-Djdk.net.hosts.file={self.work}/hosts",
                f"-Dlab.rows={ROWS}",
                "-cp",
                f"{self.tools}/classes:{self.tools}/lib/*",
                "Service",
            ]
        return spawn(
            command,
            home,
            (home / "ready").exists,
            {
                "LAB_HOME": str(home),
                "LAB_PORT": str(self.ports[name][replica]),
                "LAB_VHOST": self.home.name,
                "LAB_DEFECT": defect,
                "LAB_PORTS": "\n".join(
                    " ".join([host, *map(str, ports)]) for host, ports in self.ports.items()
                ),
                "LAB_ROUTES": "\n".join(
                    ";".join([route, *steps]) for route, steps in service.routes.items()
                ),
                "OTEL_SERVICE_NAME": name,
                "OTEL_RESOURCE_ATTRIBUTES": f"service.instance.id={home.name},"
                f"service.version=1.{self.releases[name]}.0",
                "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{self.recorder.port}",
                "OTEL_EXPORTER_OTLP_PROTOCOL": "http/protobuf",
                "OTEL_METRIC_EXPORT_INTERVAL": "15000",
                "OTEL_BSP_SCHEDULE_DELAY": "2000",
                "OTEL_BLRP_SCHEDULE_DELAY": "2000",
                "OTEL_PYTHON_LOGGING_AUTO_INSTRUMENTATION_ENABLED": "true",
                # No cloud resource detector may call a metadata address.
                "OTEL_EXPERIMENTAL_RESOURCE_DETECTORS": "otel",
                "AWS_EC2_METADATA_DISABLED": "true",
                **{
                    f"OTEL_RESOURCE_PROVIDERS_{cloud}_ENABLED": "false"
                    for cloud in ("AWS", "GCP", "AZURE")
                },
            },
        )

    def deploy(self, name: str, defect: str = "") -> None:
        """Replaces the instances of a Python service one at a time, without downtime."""
        self.releases[name] += 1
        for replica in range(SERVICES[name].replicas):
            old = self.instances[name, replica]
            self.instances[name, replica] = self.start(name, replica, defect)
            old.terminate()

    def send_load(self, name: str, route: str, rate: float) -> None:
        """Poisson arrivals that do not wait for earlier responses."""

        def request() -> None:
            connection = HTTPConnection("127.0.0.1", self.ports[name][0], timeout=10)
            values = [
                random.choices(list(shares), list(shares.values()))[0]
                for shares in CUSTOMERS.values()
                if name == "portal"
            ]
            with suppress(OSError, HTTPException):
                connection.request("GET", route, headers={"customer": " ".join(values)})
                connection.getresponse().read()
            connection.close()

        while True:
            time.sleep(random.expovariate(rate * self.load_factor))
            threading.Thread(target=request, daemon=True).start()
