#!/usr/bin/env python3
"""Runs clang-tidy on batches of sources, for scripts/lint/lint.sh.

Nearly all the time of a check goes into the headers, which a batch reads only once. A batch is
the text of its sources in one file, so the checks that look only at the main file apply too.

usage: lint-batches.py BUILD_FOLDER JOBS COMMAND...
It reads lines "checksum file", and prints the checksums of the files without a finding. The
caller checks the others alone, because a name in a batch can shadow that of another source.
"""
import json
import re
import shlex
import shutil
import subprocess
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SOURCES_PER_BATCH_MAX = 32
FINDING = re.compile(
    r"^(/[^:]+):(\d+):\d+: (?:fatal )?(error|warning|note): (.*)$", re.MULTILINE)


def flags_by_source(build: Path) -> dict[Path, tuple[str, ...]]:
    """The first flag stands for the target, because names are unique only within one."""
    res: dict[Path, tuple[str, ...]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        output = words.index("-o")
        target = words[output + 1].split(".dir/")[0]
        res.setdefault(Path(entry["file"]), (target, *words[1:output]))
    return res


def check(batch: Path, sources: list[Path], command: list[str]) -> list[Path]:
    """Returns the sources that have no finding. The findings go to a log beside the batch."""
    texts = [x.read_text() for x in sources]
    places = [(source, number + 1) for source, text in zip(sources, texts)
              for number in range(text.count("\n"))]
    batch.write_text("".join(texts))
    run = subprocess.run([command[0], str(batch), *command[1:]], capture_output=True, text=True)
    findings: list[tuple[Path, int, str]] = []
    for name, line, kind, text in FINDING.findall(run.stdout):
        place = places[int(line) - 1] if Path(name) == batch else (Path(name), int(line))
        if kind != "note":
            findings.append((*place, text))
        elif Path(name) == batch and findings and findings[-1][0].is_relative_to("/usr"):
            # The analyzer has followed a call from this place into a library.
            findings[-1] = (*place, findings[-1][2])
    batch.with_suffix(".log").write_text("".join("%s:%s: %s\n" % x for x in findings))
    failed = {file.with_suffix(".cpp") for file, _, _ in findings}
    # After a compile error, most checks do not run.
    if ("clang-diagnostic-error" in run.stdout or not failed <= set(sources)
            or (run.returncode != 0 and not findings)):
        return []
    return [x for x in sources if x not in failed]


def main(build: Path, jobs: int, command: list[str]) -> None:
    sums = {Path(name).absolute(): checksum
            for checksum, name in (line.split(" ", 1) for line in sys.stdin.read().splitlines())}
    flags = flags_by_source(build)
    alike: dict[tuple[bool, bool, tuple[str, ...]], list[Path]] = defaultdict(list)
    for source in filter(flags.__contains__, sums):
        # The HTTP tests have a namespace of their own, which the others must not see.
        alike[source.is_relative_to(Path.cwd() / "tests"),
              "/tests/unit/actors/http/" in str(source), flags[source]].append(source)
    folder = build / "batches"
    (folder / "tests").mkdir(parents=True, exist_ok=True)
    shutil.copy("tests/.clang-tidy", folder / "tests")
    with ThreadPoolExecutor(jobs) as pool:
        results = []
        for (is_test, _, (_, *options)), sources in alike.items():
            home = folder / "tests" if is_test else folder
            count = -(-len(sources) // SOURCES_PER_BATCH_MAX)
            for i in range(count if len(sources) > 1 else 0):
                part = sources[i * len(sources) // count:(i + 1) * len(sources) // count]
                results.append(pool.submit(check, home / f"{len(results)}.cpp", part,
                                           [*command, "--", *options]))
        for result in results:
            for source in result.result():
                print(sums[source], flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute(), int(sys.argv[2]), sys.argv[3:])
