"""Runs a Python core without starting Python again, which would take most of the time of `core check`."""

import gc
import io
import os
import resource
import select
import shlex
import signal
import socket
import subprocess
import sys
import traceback
from pathlib import Path
from typing import Any, Callable, Iterable, NoReturn

FILE_NAME = "<core>"
SECONDS_FOR_A_CALL = 0.5  # of CPU time, so a busy machine changes no verdict
Main = Callable[[], None]


def load(source: str) -> Main:
    names: dict[str, Any] = {"__name__": __name__}
    exec(compile(source, FILE_NAME, "exec"), names)
    main: Main = names["main"]
    return main


class _Calls:
    """A core's standard input. It limits the time of each call."""

    def __init__(self, lines: Iterable[str]) -> None:
        self.lines = iter(lines)

    def readline(self) -> str:
        signal.setitimer(signal.ITIMER_VIRTUAL, SECONDS_FOR_A_CALL)
        return next(self.lines, "")


def _give_up(*_: object) -> None:
    raise TimeoutError("this call does not end")


def play(main: Main, calls: Iterable[str], answers: Any) -> None:
    """Runs the core in this process."""
    system: Any = sys
    before = sys.stdin, sys.stdout, sys.stderr, sys.argv
    system.stdin, sys.stdout, sys.stderr, sys.argv = _Calls(calls), answers, io.StringIO(), [FILE_NAME]
    signal.signal(signal.SIGVTALRM, _give_up)
    try:
        main()
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        sys.stdin, sys.stdout, sys.stderr, sys.argv = before


def _copied(lines: Iterable[str], path: Path) -> Iterable[str]:
    with path.open("w", buffering=1) as copy:
        for line in lines:
            copy.write(line)
            yield line


def _serve(main: Main, streams: list[int], copy: Path | None) -> NoReturn:
    try:
        gc.disable()
        calls = open(streams[0])
        play(main, _copied(calls, copy) if copy else calls, open(streams[1], "w"))
    except Exception:
        os.write(streams[2], traceback.format_exc(-1).encode())
    finally:
        os._exit(0)


class ForkServer:
    def __init__(self, program: Path, folder: Path) -> None:
        self.program = program
        subprocess.run(["cc", "-o", folder / "relay", Path(__file__).resolve().parents[3] / "tests/addons/own_raft/cores/relay.c"], check=True)
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(str(folder / "socket"))
        self.listener.listen()
        self.command = shlex.join([str(folder / "relay"), str(folder / "socket")])

    def check(self, main: Main, options: list[str], cpu_seconds: int, copies: Path | None = None) -> tuple[int, str]:
        """Returns the exit code and the output of `core check`. The folder `copies` gets a file with the calls of each process."""
        children: list[int] = []
        output = b""
        with subprocess.Popen([self.program, "core", "check", self.command, "--json", *options],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as check:
            assert check.stdout
            resource.prlimit(check.pid, resource.RLIMIT_CPU, (cpu_seconds, cpu_seconds))
            while True:
                if self.listener.fileno() in select.select([self.listener.fileno(), check.stdout.fileno()], [], [])[0]:
                    children.append(self._accept(main, copies / f"{len(children):05}" if copies else None))
                elif more := os.read(check.stdout.fileno(), 65536):
                    output += more
                else:
                    break
        for child in children:
            os.waitpid(child, 0)
        return check.returncode, output.decode()

    def _accept(self, main: Main, copy: Path | None) -> int:
        with self.listener.accept()[0] as relay:
            streams = socket.recv_fds(relay, 1, 3)[1]
            child = os.fork()
            if child == 0:
                _serve(main, streams, copy)
        for stream in streams:
            os.close(stream)
        return child
