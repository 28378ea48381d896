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
AUDIT_ARCH_X86_64, X32_CALLS, SYS_SOCKET = 0xc000003e, 0x40000000, 41
# Offsets in struct seccomp_data.
CALL, ARCHITECTURE, FIRST_ARGUMENT = 0, 4, 16
DENIED_CALLS = {"add_key": 248, "request_key": 249, "keyctl": 250, "perf_event_open": 298, "bpf": 321, "userfaultfd": 323, "io_uring_setup": 425}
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
    restrict_system_calls()


def restrict_system_calls():
    """A seccomp filter against what ignores namespaces (keys, and sockets between virtual machines and their host) and against risky calls that no node needs."""
    load, jump_equal, jump_at_least, give = 0x20, 0x15, 0x35, 0x06
    allow, deny = (give, 0, 0, 0x7fff0000), (give, 0, 0, 0x00050000 | errno.ENOSYS)
    # The instruction, how many to skip if true and if false, the operand.
    program = [(load, 0, 0, ARCHITECTURE), (jump_equal, 1, 0, AUDIT_ARCH_X86_64), deny, (load, 0, 0, CALL), (jump_at_least, 0, 1, X32_CALLS), deny]
    for call in DENIED_CALLS.values():
        program += [(jump_equal, 0, 1, call), deny]
    program += [(jump_equal, 0, 3, SYS_SOCKET), (load, 0, 0, FIRST_ARGUMENT), (jump_equal, 0, 1, socket.AF_VSOCK), deny, allow]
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
