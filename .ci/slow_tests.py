"""Spends a fixed budget on the slow tests of testing/slow-tests.txt.

usage: python3 .ci/slow_tests.py [--dry-run] [OPTION OF heliograph test]...

A file in the user's cache records each test's last result. Without it, the recent commits say which
tests are new or have a changed subject, and the commit's hash orders the others.
"""

import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import time
from dataclasses import asdict, dataclass
from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BUDGET_SECONDS = 540
# How far back changes count for a test without a recorded result.
RECENT_COMMITS = 50


@dataclass(frozen=True)
class SlowTest:
    name: str
    seconds: int
    subjects: tuple[str, ...]

    def is_defined_in(self, path: str) -> bool:
        return path.endswith((f"/{self.name}", f"/{self.name}.java"))

    def covers(self, path: str) -> bool:
        return (
            self.is_defined_in(path)
            or path.startswith(f"{self.name}/src/")
            or any(fnmatchcase(path, f"{subject}*") for subject in self.subjects)
        )


@dataclass(frozen=True)
class Result:
    commit: str
    unix_seconds: float
    passed: bool


@dataclass(frozen=True)
class Commit:
    hash: str
    # Git's status letter by path.
    changes: dict[str, str]


def read_tests() -> list[SlowTest]:
    lines = (ROOT / "testing/slow-tests.txt").read_text().splitlines()
    rows = [line.split() for line in lines if line and not line.startswith("#")]
    return [SlowTest(name, int(seconds), tuple(subjects)) for name, seconds, *subjects in rows]


def read_history(clone: Path) -> list[Commit]:
    """Returns the uncommitted changes, then the commits, newest first. Works outside a clone."""

    def changes(*command: str) -> str:
        git = ["git", "-c", "log.showRoot=false", *command, "--name-status", "--no-renames"]
        return subprocess.run(git, cwd=clone, capture_output=True, text=True, check=False).stdout

    history = [Commit("uncommitted", {})]
    for line in (changes("diff", "HEAD") + changes("log", "-1000", "--format=%H")).splitlines():
        status, _, path = line.partition("\t")
        if path:
            history[-1].changes[path] = status
        elif line:
            history.append(Commit(line, {}))
    return history


def head(history: list[Commit]) -> str:
    return history[1].hash if len(history) > 1 else ""


def read_results(file: Path) -> dict[str, Result]:
    try:
        return {name: Result(**fields) for name, fields in json.loads(file.read_text()).items()}
    except OSError, ValueError, TypeError, AttributeError:
        return {}


def untested(history: list[Commit], result: Result | None) -> list[Commit]:
    hashes = [commit.hash for commit in history]
    if result and result.commit in hashes:
        return history[: hashes.index(result.commit)]
    return history[: RECENT_COMMITS + 1]


def select(
    tests: list[SlowTest], results: dict[str, Result], history: list[Commit], budget: int
) -> dict[SlowTest, str]:
    """Returns the tests to run, with the reason for each."""
    selection: dict[SlowTest, str] = {}

    def take(candidates: list[SlowTest], reason: str, limit: int) -> None:
        for test in candidates:
            if sum(taken.seconds for taken in selection) + test.seconds <= limit:
                selection.setdefault(test, reason)

    def last_run(test: SlowTest) -> tuple[float, bytes]:
        when = results[test.name].unix_seconds if test.name in results else 0
        return when, hashlib.sha256(f"{head(history)} {test.name}".encode()).digest()

    waiting = sorted(tests, key=last_run)
    added = [p for c in untested(history, None) for p, status in c.changes.items() if status == "A"]
    failed = [test for test in waiting if test.name in results and not results[test.name].passed]
    new = [t for t in waiting if t.name not in results and any(map(t.is_defined_in, added))]
    change_age: dict[SlowTest, int] = {}
    for test in waiting:
        for age, commit in enumerate(untested(history, results.get(test.name))):
            if any(map(test.covers, commit.changes)):
                change_age[test] = age
                break

    take(failed, "failed", budget)
    take(new, "new", budget)
    # Changes leave room for the others, so that even the longest test gets its turn.
    reserved = max(budget // 4, waiting[0].seconds if results else 0)
    take(sorted(change_age, key=change_age.__getitem__), "subject changed", budget - reserved)
    take(waiting, "waited longest", budget)
    return selection


def main(options: list[str]) -> int:
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    file = cache / "heliograph/slow-tests.json"
    tests, results, history = read_tests(), read_results(file), read_history(ROOT)
    selection = select(tests, results, history, BUDGET_SECONDS)
    names = [test.name for test in selection]
    command = ["./heliograph", "test", "--slow", ",".join(names)]
    command += [option for option in options if option != "--dry-run"]

    print(f"Selected {len(names)} of {len(tests)} slow tests for {BUDGET_SECONDS} s:")
    for test, reason in selection.items():
        print(f"{test.seconds:5} s  {test.name}: {reason}")
    print("Left out:", *(test.name for test in tests if test not in selection))
    print("To repeat:", shlex.join(command), flush=True)
    if "--dry-run" in options:
        return 0

    status = subprocess.run(command, cwd=ROOT, check=False).returncode
    try:
        # After a failure, only the tests that the summary names get a result, or else all.
        failures = (ROOT / "target/test-results/failures").read_text()
        failed = [name for name in names if re.search(rf"\b{re.escape(name)}\b", failures)]
        for name in failed or names:
            results[name] = Result(head(history), time.time(), status == 0)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(json.dumps({name: asdict(result) for name, result in results.items()}))
    except OSError as error:
        print(f"The results were not recorded: {error}", file=sys.stderr)
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
