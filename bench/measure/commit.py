"""Names the build that a table was measured with."""

import subprocess

from .machine import HOME

CHANGED = "+"  # Behind a commit: the sources were not those of that commit.


def git(*arguments: str) -> str:
    command = ["git", "-C", str(HOME), *arguments, "--", "*/src/main/*", "*pom.xml", "bin/zabra", "bin/launcher"]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout.strip()


def product_commit() -> str:
    """The last commit that changed the product."""
    commit = git("log", "-1", "--format=%h", "--abbrev=7")
    if commit and git("status", "--porcelain"):
        commit += CHANGED
    return commit or "unknown"
