"""The rows of bench/daily that time a whole process: commands, recipes and the test kit."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import json
import shutil
from collections.abc import Callable
from pathlib import Path

from .daily_side import Row, Side, cpu_seconds
from .daily_state import SUBTREE
from .machine import process_seconds

Measure = Callable[[Side], float]
# The status and the check end with these codes for a single server without protection.
ANY_VERDICT = (0, 1, 3)
RECIPES = ("counter", "lock", "read-write-lock", "semaphore", "election", "group")


def remote(*arguments: str, codes: tuple[int, ...] = (0,)) -> Measure:
    return lambda side: side.zabra(arguments[0], "--server", side.server.address, *arguments[1:], codes=codes)


def local(*arguments: str, codes: tuple[int, ...] = (0,)) -> Measure:
    return lambda side: side.zabra(*arguments, side.config, codes=codes)


def cli(*words: str) -> Measure:
    return lambda side: side.tool("ZooKeeperMain", "-server", side.server.address, *words)


def srvr(side: Side) -> float:
    return side.tool("client.FourLetterWordMain", side.server.host, str(side.server.port), "srvr")


def create_and_delete(run: Callable[..., Measure]) -> Measure:
    return lambda side: (run("create", "/new", "data")(side) + run("delete", "/new")(side)) / 2


def one_pass(side: Side) -> float:
    return side.program("OnePass", side.server.address, "/app")


def start_seconds(side: Side, data: Path | None) -> float:
    assert side.home
    server = side.lab.make(side.kind)
    server.command[0] = side.home / "bin" / "zabra"
    if data:
        shutil.copytree(data, server.directory / "data", dirs_exist_ok=True)
    with server.launch():
        return float(process_seconds(server.pid, children=True))


def one_load(side: Side) -> float:
    """What the files add to the start of a server, and the start of a command."""
    return start_seconds(side, side.state.data) - start_seconds(side, None) + side.zabra("version")


def stopped_copy(side: Side) -> Path:
    """The configuration of a stopped member with the files of the state."""
    directory = side.new_path()
    shutil.copytree(side.state.data, directory)
    (directory / "myid").write_text("1\n")
    members = "".join(f"server.{n}=127.0.0.1:{n}:1{n}\n" for n in (1, 2, 3))
    (directory / "zoo.cfg").write_text(f"dataDir={directory}\nclientPort=4\ninitLimit=10\nsyncLimit=5\n{members}")
    return directory / "zoo.cfg"


def made_once(side: Side, name: str, *arguments: str | Path) -> Path:
    """The output of a command."""
    file = side.scratch / name
    if not file.exists():
        side.zabra(*arguments, output=file)
    return file


def import_acls(side: Side) -> float:
    """Gives a tenth of the znodes another ACL, and in the next run the former one."""
    export = made_once(side, "export", "export", "/app", "--server", side.server.address)
    edited = side.scratch / "edited"
    if edited.exists():
        edited.unlink()
    else:
        header, *znodes, end = export.read_text().split("\n")[:-1]
        znodes[::10] = [line.replace('"acl":[', '"acl":["ip:192.0.2.1:r",') for line in znodes[::10]]
        edited.write_text("\n".join([header, *znodes, json.dumps({**json.loads(end), "crc32c": "edited"}), ""]))
    return remote("import", str(edited if edited.exists() else export), "--overwrite", "--yes")(side)


def import_new(side: Side) -> float:
    export = made_once(side, "export", "export", "/app", "--server", side.server.address)
    seconds = remote("import", str(export), "--to", "/copy", "--yes")(side)
    remote("shell", "deleteall", "/copy")(side)
    return seconds


def restore(side: Side) -> float:
    archive = made_once(side, "backup.zip", "backup", side.state.data)
    return side.zabra("restore", side.new_path(), "--create", "--from", archive)


def store(side: Side) -> Path:
    if not (side.scratch / "store").exists():
        (side.scratch / "store").mkdir()
        side.zabra("backup", side.config, "--once", "--no-key", "--to", side.scratch / "store")
    return side.scratch / "store"


def gzip(side: Side) -> float:
    return cpu_seconds(["sh", "-c", 'tar -c -C "$0" . | gzip -1', side.state.data], side.scratch)


def znode_rows() -> list[Row]:
    def beside_cli(title: str, ours: Measure, theirs: Measure, grows: bool = False) -> Row:
        return Row(title, ours, "`zkCli.sh`", theirs, grows=grows)

    def beside_pass(title: str, ours: Measure) -> Row:
        return Row(title, ours, "one pass", one_pass, is_limit=True)

    return [
        beside_cli("`get`", remote("get", "/marker"), cli("get", "/marker")),
        beside_cli("`set`", remote("set", "/marker", "data"), cli("set", "/marker", "data")),
        beside_cli("`ls`", remote("ls", "/app"), cli("ls", "/app")),
        beside_cli("`create`, `delete`", create_and_delete(remote), create_and_delete(cli)),
        beside_cli("`shell get`", remote("shell", "get", "/marker"), cli("get", "/marker")),
        beside_cli("`lock`", remote("lock", "/lock", "--", "true"), cli("get", "/marker")),
        beside_cli("`watch`", remote("watch", "/marker", "--initial", "--once"), cli("get", "-w", "/marker")),
        beside_cli("`shell ls -R`", remote("shell", "ls", "-R", "/app"), cli("ls", "-R", "/app"), grows=True),
        beside_pass("`export`", remote("export", "/app")),
        beside_pass("`import --overwrite`, a tenth with other ACLs", import_acls),
        beside_pass("`import` of new znodes", import_new),
    ]


def operator_rows() -> list[Row]:
    asking = {
        "`version`": lambda side: side.zabra("version"),
        "`ask srvr`": remote("ask", "srvr"),
        "`status`": local("status", codes=ANY_VERDICT),
        "`ensemble`": local("ensemble", codes=(0, 1)),
        "`top`": local("top", "--once"),
        "`who`": local("who", "/marker"),
        "`session list`": local("session", "list"),
        "`limit list`": local("limit", "list"),
        "`access show`": local("access", "show"),
        "`reload`": local("reload"),
    }
    return [
        *(Row(title, ours, "`srvr`", srvr, grows=False) for title, ours in asking.items()),
        Row("`check`", local("check", codes=ANY_VERDICT), "one load", one_load, is_limit=True),
        Row(
            "`certificates`", lambda side: side.zabra("certificates", stopped_copy(side), side.new_path()), grows=False
        ),
        Row("`backup-key`", lambda side: side.zabra("backup-key", side.new_path()), grows=False),
    ]


def file_rows() -> list[Row]:
    def dump(title: str, ours: Measure, theirs: Measure) -> Row:
        return Row(title, ours, "ZooKeeper's tool", theirs)

    def compare(side: Side) -> list[str | Path]:
        return ["-l", side.state.snapshot, "-r", side.state.snapshot, "-b", "1", "-n", "1"]

    return [
        dump(
            "`snapshot -d`",
            lambda side: side.zabra("snapshot", "-d", side.state.snapshot),
            lambda side: side.tool("server.SnapshotFormatter", "-d", side.state.snapshot),
        ),
        dump(
            "`snapshot --ncdu`",
            lambda side: side.zabra("snapshot", "--ncdu", side.state.snapshot),
            lambda side: side.tool("server.SnapshotFormatter", "-json", side.state.snapshot),
        ),
        dump(
            "`snapshot --summary`",
            lambda side: side.zabra("snapshot", "--summary", "/", "--depth", "2", side.state.snapshot),
            lambda side: side.tool("server.SnapshotRecursiveSummary", side.state.snapshot, "/", "2"),
        ),
        dump(
            "`snapshot --compare`",
            lambda side: side.zabra("snapshot", "--compare", side.state.snapshot, side.state.snapshot),
            lambda side: side.tool("server.SnapshotComparer", *compare(side)),
        ),
        dump(
            "`log`",
            lambda side: side.zabra("log", side.state.log),
            lambda side: side.tool("server.persistence.TxnLogToolkit", side.state.log),
        ),
        dump(
            "`purge`",
            lambda side: side.zabra("purge", stopped_copy(side)),
            lambda side: side.tool("server.PurgeTxnLog", stopped_copy(side).parent, "-n", "3"),
        ),
        Row("`backup`", lambda side: side.zabra("backup", side.state.data), "`gzip -1`", gzip, is_limit=True),
    ]


def history_rows() -> list[Row]:
    def past(*arguments: str) -> Measure:
        return lambda side: side.zabra(*arguments, "--from", side.state.data)

    def since(side: Side) -> list[str]:
        return ["--since", side.state.before_changes]

    loading: dict[str, Measure] = {
        "`diff` of 2,000 znodes": lambda side: past("diff", SUBTREE, *since(side))(side),
        "`undo` of one znode": lambda side: past("undo", side.state.deleted, "--dry-run", str(side.config))(side),
        "`export --from` of 2,000 znodes": past("export", SUBTREE),
        "`export --from` of all": past("export", "/app"),
        "`log --history`": lambda side: side.zabra("log", side.state.data, "--history", side.state.changed),
        "`restore --plan`": lambda side: side.zabra(
            "restore", stopped_copy(side), "--plan", "--at", side.state.before_changes
        ),
        "`restore`": restore,
        "`rescue --dry-run`": lambda side: side.zabra("rescue", stopped_copy(side), "--dry-run"),
        "`verify`": lambda side: side.zabra("verify", side.state.data),
        "`backups`": lambda side: side.zabra("backups", store(side), "--no-key"),
    }
    return [Row(title, ours, "one load", one_load, is_limit=True) for title, ours in loading.items()]


def library_rows() -> list[Row]:
    def library(side: Side) -> str:
        return "zabra" if side.home else "curator"

    def recipe(name: str, clients: int, path: str | None = None) -> Measure:
        def measure(side: Side) -> float:
            printed = side.new_path()
            znode = path or f"/recipes/{printed.parent.name}"
            side.program("RecipeRun", library(side), side.server.address, name, str(clients), znode, output=printed)
            return float(printed.read_text())

        return measure

    def kit(servers: int) -> Measure:
        return lambda side: side.program("KitStart", library(side), str(servers))

    def both(title: str, measure: Measure, beside: str = "Curator", grows: bool = False) -> Row:
        return Row(title, measure, beside, measure, grows=grows)

    return [
        *(both(f"{name}, {clients} clients", recipe(name, clients)) for name in RECIPES for clients in (5, 50)),
        both("cache of the tree", recipe("cache", 1, "/app"), grows=True),
        both("the test kit starts one server", kit(1), "curator-test"),
        both("the test kit starts three servers", kit(3), "curator-test"),
    ]


def rows() -> list[Row]:
    return [*znode_rows(), *operator_rows(), *file_rows(), *history_rows(), *library_rows()]
