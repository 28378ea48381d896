"""What the other modules need from the kernel and from threads."""
import concurrent.futures
import ctypes
import socket
import subprocess
import threading
import time

CLONE_NEWNET = 0x40000000
SYS_KEYCTL, KEYCTL_JOIN_SESSION_KEYRING = 250, 1
libc = ctypes.CDLL(None, use_errno=True)

# Held for every change to power, cables or the journal.
lock = threading.RLock()


class Refused(Exception):
    """A request that cannot be carried out; the text is for the user."""


def run(*command, stdin=""):
    done = subprocess.run(command, input=stdin, text=True, capture_output=True)
    if done.returncode != 0:
        raise Refused(f"{' '.join(command)}: {done.stderr.strip()}")


def background(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def leave_host():
    """Gives up the last things shared with the host: its network and the user's kernel keyring. Call it before any thread is started."""
    if libc.unshare(CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot create a network namespace")
    libc.syscall(SYS_KEYCTL, KEYCTL_JOIN_SESSION_KEYRING, None)


def in_network(namespace, work):
    """The result of work, done by a thread in another network namespace. A socket stays in the namespace where it was made."""
    def enter():
        with open(namespace) as file:
            if libc.setns(file.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"cannot enter {namespace}")
        return work()
    with concurrent.futures.ThreadPoolExecutor(1) as thread:
        return thread.submit(enter).result()


def unix_listener(path):
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(path)
    listener.listen(64)
    return listener


def serve(listener, handle):
    """Calls handle with each connection, in a thread of its own."""
    def session(connection):
        with connection:
            try:
                handle(connection)
            except (OSError, EOFError):
                pass  # The peer has gone, or has lost its power.

    def accept():
        while True:
            try:
                background(session, listener.accept()[0])
            except (OSError, RuntimeError):
                time.sleep(0.5)  # Out of files or threads for now.
    background(accept)
