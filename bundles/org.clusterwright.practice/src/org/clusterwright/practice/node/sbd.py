#!/usr/bin/python3
"""Runs the real sbd on a node that has neither a block device nor a watchdog driver.

A seccomp filter answers the three ioctls that only those would, and keeps reboot(2) from ever reaching the kernel.
The sector size must be written into sbd's memory, so a second process answers for as long as sbd runs.
"""
import ctypes
import errno
import fcntl
import os
import select
import socket
import struct
import sys

SYS_IOCTL, SYS_REBOOT, SYS_SECCOMP = 16, 169, 317
SET_MODE_FILTER, NEW_LISTENER = 1, 8
RECEIVE, SEND = 0xc0502100, 0xc0182101
BLKSSZGET, WDIOC_SETOPTIONS, WDIOC_SETTIMEOUT = 0x1268, 0x80045704, 0xc0045706
RB_POWER_OFF = 0x4321fedc
SECTOR_BYTES = 512
# Offsets in struct seccomp_data. The room's filter has refused other architectures.
CALL, SECOND_ARGUMENT = 0, 24
# struct seccomp_notif: ID, process, flags, call, architecture, instruction, six arguments.
NOTIFICATION = struct.Struct("QIIiIQ6Q")


def install_filter() -> int:
    """Returns the file descriptor on which the filtered calls arrive."""
    load, jump_equal, give = 0x20, 0x15, 0x06
    allow, notify, succeed = (give, 0, 0, 0x7fff0000), (give, 0, 0, 0x7fc00000), (give, 0, 0, 0x00050000)
    # The instruction, how many to skip if true and if false, the operand.
    program = [(load, 0, 0, CALL), (jump_equal, 0, 1, SYS_REBOOT), notify, (jump_equal, 1, 0, SYS_IOCTL), allow,
               (load, 0, 0, SECOND_ARGUMENT), (jump_equal, 0, 1, BLKSSZGET), notify,
               (jump_equal, 0, 1, WDIOC_SETTIMEOUT), succeed, (jump_equal, 0, 1, WDIOC_SETOPTIONS), succeed, allow]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in program))
    listener: int = ctypes.CDLL(None, use_errno=True).syscall(
        SYS_SECCOMP, SET_MODE_FILTER, NEW_LISTENER, struct.pack("HP", len(program), ctypes.addressof(code)))
    if listener < 0:
        raise OSError(ctypes.get_errno(), "cannot install a seccomp filter")
    return listener


def carry_out(process: int, call: int, third_argument: int) -> int:
    """Returns the call's error number."""
    if call == SYS_REBOOT:
        with open("/dev/watchdog", "wb") as room:
            room.write(b"O" if third_argument & 0xffffffff == RB_POWER_OFF else b"R")
        return errno.EPERM
    try:
        with open(f"/proc/{process}/mem", "r+b", buffering=0) as memory:
            os.pwrite(memory.fileno(), struct.pack("i", SECTOR_BYTES), third_argument)
        return 0
    except OSError:
        return errno.ENOTTY


def answer(listener: int) -> None:
    poll = select.poll()
    poll.register(listener, select.POLLIN)
    while poll.poll()[0][1] & select.POLLIN:
        request = bytearray(NOTIFICATION.size)
        try:
            fcntl.ioctl(listener, RECEIVE, request)
            identifier, process, _, call, _, _, *arguments = NOTIFICATION.unpack(request)
            fcntl.ioctl(listener, SEND, struct.pack("QqiI", identifier, 0, -carry_out(process, call, arguments[2]), 0))
        except OSError:
            continue  # A signal has interrupted the caller.


def main() -> None:
    ours, theirs = socket.socketpair()
    # Twice, so that sbd does not find a child that it never started.
    if os.fork() == 0:
        if os.fork() == 0:
            ours.close()
            # Whoever reads sbd's output waits until nobody has it open.
            for descriptor in 0, 1, 2:
                os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
            answer(socket.recv_fds(theirs, 1, 1)[1][0])
        os._exit(0)
    os.wait()
    socket.send_fds(ours, [b"."], [install_filter()])
    os.execv("/usr/sbin/sbd", ["sbd", *sys.argv[1:]])


main()
