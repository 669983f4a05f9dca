"""A crowd of ZooKeeper's C clients. They send no ping while a request is open."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import ctypes
import ctypes.util
import functools
from ctypes import c_char_p, c_int, c_void_p

from .machine import die

OK, CONNECTED, EXPIRED, SESSION_EVENT = 0, 3, -112, -1
WATCHER = ctypes.CFUNCTYPE(None, c_void_p, c_int, c_int, c_char_p, c_void_p)
COMPLETION = ctypes.CFUNCTYPE(None, c_int, c_void_p, c_int, c_void_p, c_void_p)


@functools.cache
def library() -> ctypes.CDLL:
    loaded = ctypes.CDLL(ctypes.util.find_library("zookeeper_mt") or die("install libzookeeper-mt2"))
    loaded.zookeeper_init.restype = c_void_p
    loaded.zookeeper_init.argtypes = [c_char_p, WATCHER, c_int, c_void_p, c_void_p, c_int]
    loaded.zoo_aget.argtypes = [c_void_p, c_char_p, c_int, COMPLETION, c_void_p]
    loaded.zookeeper_close.argtypes = [c_void_p]
    loaded.zoo_set_debug_level(0)
    return loaded


class CWatcher:
    """Reads with a watch. After the event, it reads until it has the new value."""

    def __init__(self, address: str, timeout_seconds: float, path: str) -> None:
        self.address, self.timeout_seconds, self.path = address, timeout_seconds, path
        self.connected = self.watches = self.has_news = self.served = self.closed = False
        self.disconnections = self.expiries = 0
        self.on_event, self.on_reply = WATCHER(self.take_event), COMPLETION(self.take_reply)
        self.handles: list[int] = []
        self.open()

    def open(self) -> None:
        millis = int(self.timeout_seconds * 1000)
        self.handles.append(library().zookeeper_init(self.address.encode(), self.on_event, millis, None, None, 0))

    def take_event(self, handle: int, kind: int, state: int, *_: object) -> None:
        if self.closed:
            return
        if kind != SESSION_EVENT:
            self.has_news = True
        elif state == CONNECTED:
            self.connected = True
        else:
            self.disconnections += self.connected
            self.connected = False
            if state == EXPIRED:
                self.expiries += 1
                self.open()
        if self.connected and not self.served:
            library().zoo_aget(handle, self.path.encode(), 1, self.on_reply, None)

    def take_reply(self, error: int, *_: object) -> None:
        if error == OK:
            self.watches, self.served = True, self.has_news

    def close(self) -> None:
        self.closed = True
        for handle in self.handles:
            library().zookeeper_close(handle)
