"""Builds two releases of each program, triggers their faults, and stores the exceptions.

usage: python3 record.py OUTPUT [LANGUAGE/PROGRAM...]

README.md lists what must be installed.
"""

import contextlib
import hashlib
import http.client
import http.server
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from builds import BUILDS, RELEASES, Release, run

ROOT = Path(__file__).resolve().parent
FAULT = re.compile(r"(?://|#) fault ([\w, ]+):")
ADDED_LINE = re.compile(r"^([ \t]*)(?://|#)\+ (.*\n)", re.MULTILINE)


class Upstream(http.server.BaseHTTPRequestHandler):
    """Responds to /STATUS/TEXT with that status and text."""

    def do_GET(self) -> None:
        _, status, text = self.path.split("/", 2)
        self.send_response(int(status))
        self.end_headers()
        self.wfile.write(text.encode())


def unused_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


@contextlib.contextmanager
def database() -> Iterator[int]:
    """Runs PostgreSQL with one order for each release, and yields its port."""
    port = unused_port()
    programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
    with tempfile.TemporaryDirectory() as name:
        data = Path(name)
        shutil.chown(data, "postgres")
        as_owner = ["runuser", "-u", "postgres", "--"]
        control = [*as_owner, f"{programs}/pg_ctl", "-D", "db", "-l", "log"]
        run(data, *as_owner, f"{programs}/initdb", "-N", "-A", "trust", "-U", "shop", "db")
        run(data, *control, "-o", f"-h 127.0.0.1 -p {port} -k {data}", "start")
        try:
            sql = "create table orders(id int primary key, customer text, total int check (total > 0));"
            for release in RELEASES:
                sql += f"insert into orders values ({release.order_id}, '{release.customer}', 10);"
            run(data, "psql", f"postgresql://shop@127.0.0.1:{port}/postgres", "-c", sql)
            yield port
        finally:
            run(data, *control, "-m", "immediate", "stop")


def part(program: Path) -> str:
    """Holds out, in each language, the program whose name has the lowest SHA-256."""
    names = [f"{p.parent.name}/{p.name}" for p in program.parent.iterdir() if p.is_dir()]
    lowest = min(names, key=lambda name: hashlib.sha256(name.encode()).digest())
    return "held-out" if program == ROOT / lowest else "tuning"


def install(program: Path, release: Release, directory: Path) -> dict[str, str]:
    """Writes the sources of a release, and returns the versions of its libraries."""
    libraries = {}
    for file in [*program.parent.glob("*.*"), *program.glob("*.*")]:
        text = file.read_text()
        if file.name == "libraries.txt":
            for name, *versions in map(str.split, text.splitlines()):
                libraries[name] = versions[-1 if release.is_second else 0]
        else:
            text = ADDED_LINE.sub(r"\1\2" if release.is_second else "", text)
            (directory / file.name).write_text(text)
    return libraries


def run_worker(command: list[str], environment: dict[str, str], routes: list[str]) -> str:
    return "".join(
        subprocess.check_output([*command, route], env=environment, text=True, timeout=120)
        for route in routes
    )


def run_server(command: list[str], environment: dict[str, str], routes: list[str]) -> str:
    port = unused_port()
    environment = environment | {"PORT": str(port)}
    output = Path("output.txt")
    with (
        output.open("w") as file,
        subprocess.Popen(command, env=environment, stdout=file) as server,
    ):
        try:
            for route in routes:
                while server.poll() is None:
                    try:
                        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
                        connection.request("GET", "/" + route)
                        connection.getresponse().read()
                        break
                    except ConnectionRefusedError:
                        time.sleep(0.2)
            time.sleep(0.5)  # Some frameworks report an exception after the response.
        finally:
            server.kill()
    return output.read_text()


def record(program: Path, release: Release, ports: dict[str, str]) -> Iterator[dict[str, str]]:
    source = next(program.glob("[Mm]ain.*")).read_text()
    faults = [names.split(", ") for names in FAULT.findall(source)]
    fault_of_route = {route: routes[0] for routes in faults for route in routes}
    environment = ports | {
        "PATH": os.environ["PATH"],
        "LANG": "C.UTF-8",
        "ORDER_ID": release.order_id,
        "CUSTOMER": release.customer,
        "CLOSED_PORT": str(unused_port()),
    }
    directory = release.directory
    directory.mkdir(parents=True)  # Fails if it exists, because it is deleted below.
    try:
        libraries = install(program, release, directory)
        command = BUILDS[program.parent.name](release, libraries)
        trigger = run_server if re.search("(//|#) Server:", source) else run_worker
        with contextlib.chdir(directory):
            output = trigger(command, environment, list(fault_of_route))
    finally:
        shutil.rmtree(directory)
    events = [json.loads(line) for line in output.splitlines() if line.startswith("{")]
    for fault, event in zip(fault_of_route.values(), events, strict=True):
        label = f"{program.parent.name}/{program.name}/{fault}"
        yield {"fault": label, "release": release.version} | dict(sorted(event.items()))


def main(output: str, *names: str) -> None:
    programs = [ROOT / name for name in names] or [
        source.parent for source in sorted(ROOT.glob("*/*/[Mm]ain.*"))
    ]
    upstream = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Upstream)
    threading.Thread(target=upstream.serve_forever, daemon=True).start()
    with database() as port:
        ports = {"DATABASE_PORT": str(port), "UPSTREAM_PORT": str(upstream.server_port)}
        for program in programs:
            events = [event for release in RELEASES for event in record(program, release, ports)]
            file = Path(output, part(program), f"{program.parent.name}-{program.name}.jsonl")
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("".join(json.dumps(e, ensure_ascii=False) + "\n" for e in events))


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    main(*sys.argv[1:])
