#!/usr/bin/env python3
"""Runs the fault lab and records its telemetry. See README.md."""

import argparse
import csv
import os
import random
import signal
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from glob import glob
from pathlib import Path

from faults import Change, choose_controls, choose_faults, choose_small_shares
from system import SOURCES, System, start_broker, stop_all

COLUMNS = [
    "id",
    "kind",
    "start",
    "end",
    "baseline_start",
    "baseline_end",
    "true_cause",
    "accepted_causes",
    "label_source",
    "description",
    "noticeable",
    "shared_value",
]


def install(tools: Path) -> None:
    """Downloads the libraries once, and compiles the Java service."""
    commands = [
        [
            "javac",
            "-Xlint:all,-path",
            "-Werror",
            "-cp",
            f"{tools}/lib/*",
            "-d",
            f"{tools}/classes",
            "Service.java",
        ]
    ]
    if not (tools / "installed").exists():
        commands[:0] = [
            [sys.executable, "-m", "venv", f"{tools}/venv"],
            [f"{tools}/venv/bin/pip", "install", "-q", "-r", "requirements.txt"],
            [
                "mvn",
                "-q",
                "dependency:copy-dependencies",
                f"-DoutputDirectory={tools}/lib",
                "-Dmdep.stripVersion",
            ],
        ]
    for command in commands:
        subprocess.run(command, cwd=SOURCES, check=True)
    (tools / "installed").touch()


def record(system: System, changes: list[Change], seconds: int, pause: int) -> None:
    """Applies each change after a pause, whose last three quarters are its baseline."""
    time.sleep(2 * pause)  # The JVMs warm up.
    with (system.home / "labels.csv").open("w", newline="", buffering=1) as file:
        labels = csv.writer(file, lineterminator="\n")
        labels.writerow(COLUMNS)
        time.sleep(pause * 3 // 4)
        for number, change in enumerate(changes, 1):
            start = int(time.time())
            with change.apply(system):
                end = max(start + seconds, int(time.time()) + seconds * 3 // 4)
                time.sleep(end - time.time())
            time.sleep(pause // 4)  # The range's telemetry arrives before its label is written.
            labels.writerow(
                [
                    f"{system.home.name}-{number:02}",
                    change.kind,
                    start,
                    end,
                    start - pause * 3 // 4,
                    start,
                    change.causes.split(";")[0],
                    change.causes,
                    "injected",
                    change.description,
                    str(change.is_noticeable).lower(),
                    change.shared_value,
                ]
            )
            print(
                time.strftime("%T"), system.home.name, change.kind, change.description, flush=True
            )
            time.sleep(pause * 3 // 4)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("output", type=Path, help="a new directory for the recordings")
    parser.add_argument("--seed", type=int, required=True, help="chooses the targets and the order")
    parser.add_argument(
        "--tools",
        type=Path,
        default=SOURCES.parent / "target/lab",
        help="the directory for libraries",
    )
    parser.add_argument(
        "--smoke", action="store_true", help="run each kind of fault once, for a few seconds"
    )
    parser.add_argument(
        "--small-shares", action="store_true", help="inject faults into 2 to 10 %% of the requests"
    )
    options = parser.parse_args()
    output, tools = options.output.resolve(), options.tools.resolve()
    if output.exists():
        parser.error(f"{output} exists; name a new directory")
    # Debian keeps these servers off the PATH.
    os.environ["PATH"] = os.pathsep.join(
        [*glob("/usr/lib/postgresql/*/bin"), "/usr/lib/rabbitmq/bin", os.environ["PATH"]]
    )
    install(tools)

    rng = random.Random(options.seed)
    # A small share needs more requests to show: twice the load, for three times as long.
    copies, load, seconds, pause, control_count = (
        (["a", "b"], 2, 240, 32, 3) if options.small_shares else (["a", "b", "c"], 1, 75, 40, 7)
    )
    faults = choose_small_shares(rng) if options.small_shares else choose_faults(rng)
    if options.smoke:
        faults = list({fault.kind: fault for fault in faults}.values())
        seconds, pause, control_count = 8, 4, 0
    schedules = [
        choose_controls(rng)[:control_count] + faults[i :: len(copies)] for i in range(len(copies))
    ]
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        broker = start_broker(output / "broker", copies)
        threads = ThreadPoolExecutor(len(copies))
        systems = list(threads.map(lambda copy: System(output / copy, tools, broker, load), copies))
        run = partial(record, seconds=seconds, pause=pause)
        list(threads.map(run, systems, schedules))
    except BaseException:  # noqa: BLE001 - also an interrupt must stop the processes
        traceback.print_exc()
        stop_all()
        os._exit(1)  # Without waiting for the other copies' schedules.
    stop_all()


if __name__ == "__main__":
    main()
