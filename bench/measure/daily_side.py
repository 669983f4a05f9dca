"""One side of the comparison in bench/daily: an installation of Zabra, or ZooKeeper, with a server on the state."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import contextlib
import functools
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from .daily_state import NO_SNAPSHOT, State
from .machine import BENCH, HOME, die, fetch
from .servers import Lab, Server, free_ports

SOURCES = HOME / "tests/zabra-interop/src/test/java/zabra/interop/daily"
LOGBACK = '<configuration><root level="OFF"/></configuration>'

Command = Sequence[str | Path]


@dataclass(frozen=True)
class Side:
    """`home` is None for ZooKeeper. `scratch` is a directory for the files of the rows."""

    kind: str
    home: Path | None
    lab: Lab
    state: State
    server: Server
    admin_port: int
    console_port: int
    scratch: Path

    @property
    def config(self) -> Path:
        return Path(self.server.directory / "zoo.cfg")

    def new_path(self) -> Path:
        """A name that no file has, also for a znode."""
        return Path(tempfile.mkdtemp(dir=self.scratch)) / "new"

    def zabra(self, *arguments: str | Path, codes: Sequence[int] = (0,), output: Path | None = None) -> float:
        assert self.home
        return cpu_seconds([self.home / "bin" / "zabra", *arguments], self.scratch, codes, output)

    def tool(self, main: str, *arguments: str | Path) -> float:
        """Runs a class of ZooKeeper with the jars and the heap of its scripts. It logs nothing."""
        (self.scratch / "logback.xml").write_text(LOGBACK)
        java = [self.lab.java / "bin" / "java", "-Dlogback.configurationFile=logback.xml"]
        heap = ["-Xmx256m"] if main == "ZooKeeperMain" else []
        command = [*java, *heap, "-cp", shipped_jars(self.lab.java), f"org.apache.zookeeper.{main}", *arguments]
        return cpu_seconds(command, self.scratch)

    def program(self, main: str, *arguments: str, output: Path | None = None) -> float:
        """Runs a class of SOURCES."""
        class_path = program_path(self.lab.java, self.home or HOME)
        command = [self.lab.java / "bin" / "java", "-cp", class_path, f"zabra.interop.daily.{main}", *arguments]
        return cpu_seconds(command, self.scratch, output=output)


@dataclass(frozen=True)
class Row:
    """Both functions return CPU seconds. `beside` names what the second one runs."""

    title: str
    ours: Callable[[Side], float]
    beside: str = ""
    theirs: Callable[[Side], float] | None = None
    # Whether the second function needs Zabra's side, because it measures a limit.
    is_limit: bool = False
    # Whether the size of the tree matters.
    grows: bool = True


def cpu_seconds(command: Command, directory: Path, codes: Sequence[int] = (0,), output: Path | None = None) -> float:
    """The user and system time of a program and its children."""
    environment = dict(os.environ, ZABRA_NO_BUILD="1")
    with open(output or os.devnull, "wb") as out, tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=out, stderr=errors, cwd=directory, env=environment
        )
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in codes:
            errors.seek(0)
            said = errors.read().decode(errors="replace")[-2000:]
            die(f"{' '.join(map(str, command))[-300:]} ended with {process.returncode}:\n{said}")
    return usage.ru_utime + usage.ru_stime


@functools.cache
def shipped_jars(java: Path) -> str:
    jars = [jar for name in ("shipped", "reference") for jar in sorted(fetch(name, java).glob("*.jar"))]
    return ":".join(str(jar) for jar in jars if "jolokia" not in jar.name and "curator" not in jar.name)


@functools.cache
def program_path(java: Path, home: Path) -> str:
    """Compiles SOURCES. In a checkout, it first builds the test kit."""
    names = ("testkit", "client", "wire")
    if (home / "pom.xml").exists():
        build = [str(home / "bin" / "maven"), "-B", "-q", "-pl", "zabra-testkit", "-am", "-Dmaven.test.skip", "package"]
        subprocess.run(build, check=True, cwd=home, env=dict(os.environ, JAVA_HOME=str(java)), stdout=2)
        patterns = [f"zabra-{name}/target/zabra-{name}-*[0-9T].jar" for name in names]
    else:
        patterns = [f"**/zabra-{name}-*[0-9T].jar" for name in names]
    ours = [str(next(home.glob(pattern))) for pattern in patterns]
    jars = ":".join([*ours, f"{fetch('reference', java)}/*"])
    classes = BENCH / "target" / "daily"
    compiler: Command = [java / "bin" / "javac", "-nowarn", "-proc:none", "-cp", jars, "-d", classes]
    subprocess.run([*compiler, *SOURCES.glob("*.java")], check=True)
    return f"{classes}:{jars}"


@contextlib.contextmanager
def side(kind: str, home: Path | None, lab: Lab, state: State) -> Iterator[Side]:
    admin, console = free_ports(2)
    lines = [NO_SNAPSHOT, "4lw.commands.whitelist=*", "extendedTypesEnabled=true", "maxSessionTimeout=600000"]
    lines += [f"admin.serverPort={admin}", "admin.serverAddress=127.0.0.1"]
    server = lab.make(kind, extra=[*lines, f"console.port={console}", "console.ipIdentity=true"] if home else lines)
    config = server.directory / "zoo.cfg"
    config.write_text(config.read_text().replace("admin.enableServer=false", "admin.enableServer=true"))
    if home:
        server.command[0] = home / "bin" / "zabra"
    else:
        server.command[server.command.index("-cp") + 1] = shipped_jars(lab.java)
        (server.directory / "logback.xml").write_text(LOGBACK)
        server.command.insert(1, "-Dlogback.configurationFile=logback.xml")
    shutil.copytree(state.data, server.directory / "data", dirs_exist_ok=True)
    with server.launch(), tempfile.TemporaryDirectory(dir=lab.options.directory) as scratch:
        yield Side(kind, home, lab, state, server, admin, console, Path(scratch))
