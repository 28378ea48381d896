"""What the other modules need from the kernel and from threads."""
import concurrent.futures
import ctypes
import errno
import socket
import struct
import subprocess
import threading
import time

CLONE_NEWNET = 0x40000000
SYS_KEYCTL, KEYCTL_JOIN_SESSION_KEYRING = 250, 1
PR_SET_SECCOMP, SECCOMP_MODE_FILTER = 22, 2
AUDIT_ARCH_X86_64, X32_SYSCALLS, SYS_SOCKET, SYS_IO_URING_SETUP = 0xc000003e, 0x40000000, 41, 425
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
    """Gives up the last things shared with the host: its networks and the user's kernel keyring. Call it before any thread is started."""
    if libc.unshare(CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot create a network namespace")
    libc.syscall(SYS_KEYCTL, KEYCTL_JOIN_SESSION_KEYRING, None)
    forbid_vsock()


def forbid_vsock():
    """Sockets between virtual machines and their host ignore network namespaces. A seccomp filter denies them, and the other ways to make a socket."""
    load, jump_equal, jump_at_least, give = 0x20, 0x15, 0x35, 0x06
    allow, deny = 0x7fff0000, 0x00050000 | errno.ENOSYS
    # The instruction, how many to skip if true and if false, the operand.
    program = [
        (load, 0, 0, 4),  # The architecture.
        (jump_equal, 0, 7, AUDIT_ARCH_X86_64),
        (load, 0, 0, 0),  # The system call.
        (jump_at_least, 5, 0, X32_SYSCALLS),
        (jump_equal, 4, 0, SYS_IO_URING_SETUP),
        (jump_equal, 0, 2, SYS_SOCKET),
        (load, 0, 0, 16),  # Its first argument.
        (jump_equal, 1, 0, socket.AF_VSOCK),
        (give, 0, 0, allow),
        (give, 0, 0, deny)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in program))
    if libc.prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, struct.pack("HP", len(program), ctypes.addressof(code))) != 0:
        raise OSError(ctypes.get_errno(), "cannot install a seccomp filter")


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
