"""Ends a benchmark script cleanly after Ctrl-C or SIGTERM."""

import contextlib
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

INTERRUPTED = 130


def run_script(main: Callable[[], object]) -> None:
    """Both signals raise an exception in `main`, so that its `with` blocks stop the servers."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        main()
    except KeyboardInterrupt:
        print(f"bench/{Path(sys.argv[0]).name}: interrupted", file=sys.stderr)
        sys.exit(INTERRUPTED)


@contextlib.contextmanager
def process_group(command: Sequence[str | Path]) -> Iterator[subprocess.Popen[bytes]]:
    """If the block ends before the command, the command and all its children get SIGTERM."""
    with subprocess.Popen(command, stdout=sys.stderr, start_new_session=True) as process:
        try:
            yield process
        finally:
            if process.returncode is None:
                os.killpg(process.pid, signal.SIGTERM)


def run_measurement(command: Sequence[str | Path]) -> int:
    """Runs Maven or JMH, and returns the exit code. An interruption also ends their JVMs."""
    with process_group(command) as process:
        return process.wait()
