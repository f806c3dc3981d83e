#!/usr/bin/env python3
"""Compiles sources with GCC in batches, and generates no code. For scripts/lint/lint.sh.

A batch has sources of one unit of the preset `gcc`, and uses its precompiled header. An error
fails the check. So does a warning, unless it is in a file of the first release.

usage: gcc-batches.py JOBS OLDER_FILES [SECONDS]
It reads lines "checksum file", and prints the checksums of the files that pass. OLDER_FILES
lists the files of the first release. After SECONDS it stops, which is no failure.
"""
import json
import os
import re
import shlex
import subprocess
import sys
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path.cwd()
BUILD = ROOT / "build/gcc"
SOURCES_PER_BATCH_MAX = 64
WARNING = re.compile(r"^([^:\n]+):\d+(?::\d+)?: warning: .*$", re.MULTILINE)
TIMED_OUT = 124


@dataclass
class Runner:
    older: set[Path]
    deadline: float | None
    failed: bool = False

    def passes(self, command: list[str]) -> bool:
        """Prints the findings. A command that gets no time neither passes nor fails."""
        if self.deadline is not None:
            left = self.deadline - time.monotonic()
            if left < 1:
                return False
            # `timeout` also ends the children of the command.
            command = ["timeout", str(int(left)), *command]
        run = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                             errors="replace", env={**os.environ, "LC_ALL": "C"})
        findings = [x[0] for x in WARNING.finditer(run.stdout) if self.is_newer(x[1])]
        if run.returncode not in (0, TIMED_OUT):
            findings = [run.stdout or f"{shlex.join(command)} failed"]
        if findings:
            self.failed = True
            print("\n".join(findings), file=sys.stderr)
        return run.returncode == 0 and not findings

    def is_newer(self, name: str) -> bool:
        file = Path(name).resolve()
        return file.is_relative_to(ROOT) and file not in self.older


def precompile(runner: Runner, sources: list[Path]) -> bool:
    targets = ["jindou_product_headers"]
    if any(x.is_relative_to(ROOT / "tests") for x in sources):
        targets.append("jindou_test_headers")
    if runner.passes(["scripts/build.sh", "gcc", *targets]):
        return True
    # Otherwise the next run would not see a warning in these headers.
    for header in BUILD.glob("CMakeFiles/*/*.gch"):
        header.unlink()
    return False


def sources_of(unit: Path) -> list[Path]:
    if unit.parent.name != "Unity":
        return [unit]
    names = re.findall(r'^#include "(.*)"$', unit.read_text(), re.MULTILINE)
    # CMake writes a path from the root or from the unit.
    return [((ROOT if (ROOT / x).exists() else unit.parent) / x).resolve() for x in names]


def batches_of(sources: list[Path]) -> list[tuple[list[str], list[Path]]]:
    """Returns the command and the sources of each batch, in the order of `sources`."""
    commands: dict[Path, str] = {}
    for entry in json.loads((BUILD / "compile_commands.json").read_text()):
        for source in sources_of(Path(entry["file"])):
            commands.setdefault(source, entry["command"])
    units: dict[str, list[Path]] = defaultdict(list)
    for source in filter(commands.__contains__, sources):
        units[commands[source]].append(source)
    res = []
    for command, unit in units.items():
        words = shlex.split(command)
        for i in range(0, len(unit), SOURCES_PER_BATCH_MAX):
            # The build has this order too, and a source sees the names of those before it.
            batch = sorted(unit[i:i + SOURCES_PER_BATCH_MAX], key=str)
            res.append((words[:words.index("-o")], batch))
    return res


def check(runner: Runner, batch: Path, command: list[str], sources: list[Path]) -> bool:
    batch.write_text("".join(f'#include "{x}"\n' for x in sources))
    return runner.passes([*command, "-fsyntax-only", str(batch)])


def main(jobs: str, older_files: str, seconds: str = "") -> int:
    sums = {ROOT / name: checksum
            for checksum, name in (line.split(" ", 1) for line in sys.stdin.read().splitlines())}
    if not sums:
        return 0
    runner = Runner({ROOT / x for x in Path(older_files).read_text().splitlines()},
                    time.monotonic() + int(seconds) if seconds else None)
    passed = 0
    if precompile(runner, list(sums)):
        folder = BUILD / "batches"
        folder.mkdir(exist_ok=True)
        with ThreadPoolExecutor(int(jobs)) as pool:
            results = [(pool.submit(check, runner, folder / f"{i}.cpp", command, sources), sources)
                       for i, (command, sources) in enumerate(batches_of(list(sums)))]
            for result, sources in results:
                if result.result():
                    passed += len(sources)
                    print("\n".join(sums[x] for x in sources), flush=True)
    limit = f", within a limit of {seconds} s" if seconds else ""
    print(f"GCC accepted {passed} of {len(sums)} sources{limit}", file=sys.stderr)
    return int(runner.failed)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
