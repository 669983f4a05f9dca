"""Ends a benchmark script cleanly after Ctrl-C or SIGTERM."""

import signal
import sys
from collections.abc import Callable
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
