"""Runs every command of README.md, docs/quick-start.md and docs/latency.md against real servers.

usage: python3 testing/docs/run.py [--build]

Needs the built programs, as after `./heliograph test`. Prints "ok", "not ok" or "skipped:" for
each command. `--build` only installs the quick start's Python packages for later runs.
"""

import re
import shlex
import shutil
import signal
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from commands import commands_of
from terminal import Failure, Terminal

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "target/docs"
API = "http://127.0.0.1:4319/api/heliograph/v1"
CLONE_LAUNCHER = shlex.quote(str(ROOT / "heliograph"))
RETRY_SECONDS = 90

interrupted = threading.Event()


@dataclass(frozen=True)
class Check:
    """A query that is repeated until its output matches a regular expression."""

    command: str
    prints: str = ""


@dataclass(frozen=True)
class Step:
    """How to test the commands that match a pattern. Any other command must exit with 0."""

    pattern: str
    run_as: str = "{}"
    """The command that is run instead; {} is the documented one."""
    is_endless: bool = False
    statuses: tuple[int, ...] = (0,)
    prints: str = ""
    """A regular expression. The command is a query, and is repeated until its output matches."""
    before: Check | None = None
    after: Check | None = None


READY = Check("curl http://127.0.0.1:4319/readyz")

README = [
    # A day of history takes a minute. HistoryIT tests the backfill.
    Step(
        r"\./heliograph demo$",
        run_as="{} --history 1m --rate 5 --control 127.0.0.1:4320",
        is_endless=True,
        after=Check(f"curl {API}/services", "ledger"),
    ),
    # The demo has the ports. The quick start runs this command.
    Step(r"\./heliograph run$", run_as="{} --help", prints="--data-dir"),
    # A second demo must stop before it sends anything to the first one's server.
    Step(r"\./heliograph demo --fleet$", run_as="{} 2>&1 || true", prints=r"the demo: in use"),
    # Six JVMs are too slow here. launcher-test.sh tests the script, and ClusterIT the cluster.
    Step(r"\./heliograph cluster$", run_as=f"{CLONE_LAUNCHER} cluster --help", prints="brokers"),
    # This test is a part of that command.
    Step(r"\./heliograph test$", run_as=f"{CLONE_LAUNCHER} test --help", prints="--quick"),
    Step(
        r"curl .*/fault/on",
        after=Check(f"curl '{API}/logs?query=severity:error+service:ledger'", "entries"),
    ),
    # Status 3 means no results. Whether an SLO's alert is open depends on when its rule last ran.
    Step(r"\./heliograph incidents", statuses=(0, 3)),
    Step(r"\./heliograph traces", prints="[0-9a-f]{16}"),
    Step(r"\./heliograph logs", prints="ERROR.*ledger"),
    Step(r"\./heliograph metrics", prints="fix-gateway"),
]

QUICK_START = [
    Step(r"\./heliograph run$", is_endless=True, after=READY),
    # The route fails on purpose. The test's .curlrc turns HTTP errors into this status.
    Step(r"curl \S+/pay$", statuses=(22,)),
    Step(r"curl .*/traces ", prints="GET /pay", after=Check(f"curl {API}/logs", "card declined")),
    Step(r"curl .*/dashboard/", after=Check(f"curl {API}/documents?kind=dashboard", "Checkout")),
    Step(
        r"kill %1$",
        before=Check(
            "curl http://127.0.0.1:4319/prometheus/api/v1/alerts", 'Checkout errors.*"firing"'
        ),
    ),
]

CAUSE = r'comes from venue-gateway order\.encode, .* with span\.trading\.venue = "XPAR"'

LATENCY = [
    Step(
        r"\./heliograph demo$",
        run_as="{} --history 1h --control 127.0.0.1:4320",
        is_endless=True,
        after=READY,
    ),
    Step(r"\./heliograph latency tick order\.send$", prints=CAUSE),
    Step(r"\./heliograph latency .* --by", prints="highest p9.* for XPAR"),
    Step(r"\./heliograph latency .* --against", prints="Since the baseline"),
    Step(r"\./heliograph latency order\.submit", prints=CAUSE),
    Step(r"curl ", prints="network from strategy to venue-gateway"),
    Step(r"\./heliograph analyze .* interval\(", prints="XPAR"),
    Step(r"\./heliograph traces", prints="[0-9a-f]{16}"),
    Step(r"\./heliograph analyze .*incomplete", prints="[1-9][0-9]+"),
]

PAGES = {"README.md": README, "docs/quick-start.md": QUICK_START, "docs/latency.md": LATENCY}


def is_installation(command: str) -> bool:
    return command.startswith(("python3 -m venv ", "pip install "))


def page_commands(page: str) -> list[str]:
    return list(commands_of((ROOT / page).read_text()))


def open_terminal(page: str) -> Terminal:
    """Opens a terminal in a directory that has only ./heliograph and the cached .venv."""
    home = WORK / Path(page).stem
    directory, logs, cache_key = home / "work", home / "logs", home / "installation.txt"
    installation = "\n".join([sys.version, *filter(is_installation, page_commands(page))])
    if not cache_key.exists() or cache_key.read_text() != installation:
        shutil.rmtree(home, ignore_errors=True)
    for entry in [*directory.glob("*"), logs, home / "distribution"]:
        if entry.is_file() or entry.is_symlink():
            entry.unlink()
        elif entry.name != ".venv":
            shutil.rmtree(entry, ignore_errors=True)
    directory.mkdir(parents=True, exist_ok=True)
    logs.mkdir()
    cache_key.write_text(installation)
    terminal = Terminal(directory, logs)
    (directory / "heliograph").symlink_to(copy_launcher(home / "distribution", terminal))
    return terminal


def copy_launcher(distribution: Path, terminal: Terminal) -> Path:
    """Makes a distribution of the built programs, with free ports in `demo` and `doctor`."""
    shutil.copytree(ROOT / "launcher", distribution / "bin/launcher")
    for name in ("demo.sh", "doctor.sh"):
        script = distribution / "bin/launcher" / name
        script.write_text(
            re.sub(r"\b431[789]\b", lambda port: terminal.port(port[0]), script.read_text())
        )
    (distribution / "lib").symlink_to(ROOT / "target/launcher/lib")
    (distribution / "ui").symlink_to(ROOT / "ui/dist")
    return Path(shutil.copy(ROOT / "heliograph", distribution / "bin"))


def await_output(terminal: Terminal, check: Check) -> None:
    deadline = time.monotonic() + RETRY_SECONDS
    while True:
        status, output = terminal.run(check.command)
        if status == 0 and re.search(check.prints, output):
            return
        terminal.require_servers_running()
        if time.monotonic() > deadline or interrupted.wait(0.5):
            raise Failure(f"`{check.command}` did not print /{check.prints}/: {output[-300:]!r}")


def run_step(terminal: Terminal, command: str, step: Step) -> None:
    if step.before:
        await_output(terminal, step.before)
    command = step.run_as.replace("{}", command)
    if step.is_endless:
        terminal.start(command)
    elif step.prints:
        await_output(terminal, Check(command, step.prints))
    else:
        status, output = terminal.run(command)
        if status not in step.statuses:
            raise Failure(f"exit status {status} (expected: {step.statuses}): {output[-300:]!r}")
    if step.after:
        await_output(terminal, step.after)


def test_page(page: str, terminal: Terminal) -> Iterator[str]:
    """Stops at the first failure, because later commands depend on earlier ones."""
    commands, steps = page_commands(page), PAGES[page]
    for step in steps:
        if not any(re.match(step.pattern, command) for command in commands):
            yield f"not ok {page}: no command matches /{step.pattern}/; update {__file__}"
    with closing(terminal):
        for command in commands:
            name = f"{page}: {command.splitlines()[0]}"
            step = next((it for it in steps if re.match(it.pattern, command)), Step(""))
            try:
                run_step(terminal, command, step)
            except Failure as failure:
                # As for the clients, an unreachable registry is a skip, which only CI rejects.
                verdict = "skipped:" if is_installation(command) else "not ok"
                yield f"{verdict} {name}: {failure} (all output: {WORK}/*/logs)"
                return
            yield f"ok {name}"


def install() -> None:
    for page in PAGES:
        with closing(open_terminal(page)) as terminal:
            for command in filter(is_installation, page_commands(page)):
                run_step(terminal, command, Step(""))


def main() -> int:
    if sys.argv[1:] == ["--build"]:
        install()
        return 0
    # The terminals have their own process groups, so each thread must end and close its own.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: interrupted.set())
    # Opened before any thread starts a process. A forked child would inherit the launcher's copy
    # while it is open for writing, and running it would fail with "Text file busy".
    terminals = {page: open_terminal(page) for page in PAGES}
    # The pages run concurrently, because they mostly wait for exports and rule evaluations.
    with ThreadPoolExecutor() as pool:
        pages = pool.map(lambda page: list(test_page(page, terminals[page])), PAGES)
        results = [result for page in pages for result in page]
    print(*results, sep="\n")
    return int(any(result.startswith("not ok") for result in results))


if __name__ == "__main__":
    sys.exit(main())
