"""Tests CI's selection of slow tests, and that their list matches the sources."""

import fnmatch
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from slow_tests import (
    BUDGET_SECONDS,
    ROOT,
    Commit,
    Result,
    SlowTest,
    read_history,
    read_results,
    read_tests,
    select,
)

TESTS = [SlowTest(f"{letter}IT", 10, (f"{letter}/",)) for letter in "ABCDEFGH"]
CLEAN = Commit("uncommitted", {})


def reasons(*arguments):
    return [(test.name, reason) for test, reason in select(*arguments).items()]


class SelectionTest(unittest.TestCase):
    def test_order_is_failed_new_changed_waiting(self):
        results = {test.name: Result("1", i, test.name != "GIT") for i, test in enumerate(TESTS)}
        del results["HIT"]
        history = [CLEAN, Commit("2", {"x/HIT.java": "A", "F/x": "M"}), Commit("1", {"E/x": "M"})]
        self.assertEqual(
            reasons(TESTS, results, history, 40),
            [
                ("GIT", "failed"),
                ("HIT", "new"),
                ("FIT", "subject changed"),
                ("AIT", "waited longest"),
            ],
        )

    def test_without_results_the_newest_change_comes_first(self):
        history = [CLEAN, Commit("2", {"F/x": "M"}), Commit("1", {"A/x": "M", "B/x": "M"})]
        self.assertEqual(reasons(TESTS, {}, history, 20)[0], ("FIT", "subject changed"))

    def test_without_results_commits_rotate_through_all(self):
        runs = [select(TESTS, {}, [CLEAN, Commit(str(i), {})], 20) for i in range(30)]
        self.assertEqual(set().union(*runs), set(TESTS))

    def test_long_test_runs_although_other_subjects_always_change(self):
        tests, results, history = [*TESTS, SlowTest("long", 35, ())], {}, [CLEAN]
        for run in range(1, 6):
            history.insert(1, Commit(str(run), {test.subjects[0]: "M" for test in TESTS}))
            selection = select(tests, results, history, 40)
            self.assertLessEqual(sum(test.seconds for test in selection), 40)
            results |= {test.name: Result(str(run), run, True) for test in selection}
        self.assertEqual(len(results), len(tests))

    def test_missing_or_corrupt_results_are_ignored(self):
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, "results")
            self.assertEqual(read_results(file), {})
            for text in '{"a', "[]", '{"a": {"b": 1}}':
                file.write_text(text)
                self.assertEqual(read_results(file), {})

    def test_history_starts_with_uncommitted_changes(self):
        commit = "git add . && git -c user.name=test -c user.email=test@example.com commit -qm m"
        script = f"git init -q && touch a && {commit} && touch b && {commit} && echo >a"
        with tempfile.TemporaryDirectory() as directory:
            self.assertEqual(read_history(Path(directory)), [CLEAN])
            environment = os.environ | {"GIT_CONFIG_GLOBAL": os.devnull}
            subprocess.run(["sh", "-c", script], cwd=directory, env=environment, check=True)
            changes = [commit.changes for commit in read_history(Path(directory))]
        self.assertEqual(changes, [{"a": "M"}, {"b": "A"}, {}])


class ListTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.paths = []
        for directory, children, files in os.walk(ROOT):
            children[:] = set(children) - {".git", "target", "node_modules"}
            cls.paths += [str(Path(directory, file).relative_to(ROOT)) for file in files]

    def test_list_has_exactly_the_slow_tests(self):
        names = {"packages", "docs", "clients"}
        for path in fnmatch.filter(self.paths, "*/src/test/java/*.java"):
            source = (ROOT / path).read_text(encoding="utf-8")
            if path.endswith("IT.java"):
                if '\n@Tag("smoke")' not in source:
                    names.add(Path(path).stem)
            elif '@Tag("slow")' in source:
                names.add(path.partition("/src/")[0])
        smoke = (ROOT / "ui/vite.config.ts").read_text().partition("SMOKE = [")[2].partition("]")[0]
        for path in fnmatch.filter(self.paths, "ui/test/*.test.ts"):
            name = path.removeprefix("ui/test/")
            if f'"{name.removesuffix(".test.ts")}"' not in smoke:
                names.add(name)
        listed = [t.name for t in read_tests()]
        self.assertCountEqual(names, listed, "update testing/slow-tests.txt")

    def test_subjects_exist_and_each_test_fits_the_budget(self):
        for test in read_tests():
            self.assertLessEqual(test.seconds, BUDGET_SECONDS, test.name)
            for subject in test.subjects:
                with self.subTest(test.name):
                    self.assertTrue(fnmatch.filter(self.paths, f"{subject}*"), f"no {subject}")


if __name__ == "__main__":
    unittest.main()
