"""Commands, waits and progress, for all parts of the rehearsal."""

import os
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Callable
from pathlib import Path

BEGAN = time.monotonic()


class Failure(Exception):
    """The deployment, or the rehearsal, did not do what was expected."""


def say(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - BEGAN), 60)
    print(f"{minutes:2}:{seconds:02}  {text}")


def expect(holds: object, otherwise: str) -> None:
    if not holds:
        raise Failure(otherwise)


def run(*command: str | Path, check: bool = True, cwd: Path | None = None) -> str:
    """Returns the command's standard output."""
    done = subprocess.run(
        command, capture_output=True, text=True, stdin=subprocess.DEVNULL, cwd=cwd, timeout=600, check=False
    )
    if check and done.returncode != 0:
        raise Failure(f"{' '.join(map(str, command))}: exit status {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def until[T](what: str, look: Callable[[], T | None], seconds: int = 180) -> T:
    """Polls until look returns something true, and returns that."""
    deadline = time.monotonic() + seconds
    while not (found := look()):
        expect(time.monotonic() < deadline, f"waited {seconds} s until {what}")
        time.sleep(1)
    return found


def background(work: Callable[[], object]) -> None:
    """Runs a part of the simulation. The rehearsal would prove nothing without it, so an error ends everything."""

    def guarded() -> None:
        try:
            work()
        except Exception:  # noqa: BLE001
            traceback.print_exc()
            sys.stderr.flush()
            os._exit(1)

    threading.Thread(target=guarded, daemon=True).start()
