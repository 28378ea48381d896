"""Runs a shell script with $disk, a loop device with the bytes of an image. As on a worn disk, one sector cannot be
read, and writes succeed. It needs root, and a mount namespace of its own.

usage: bad-sector.py IMAGE OFFSET SCRIPT
"""
import ctypes
import errno
import os
import struct
import subprocess
import sys
import threading

# From linux/fuse.h.
GETATTR, OPEN, READ, WRITE, INIT = 3, 14, 15, 16, 26
DIRECT_IO = 1


def answer(operation: int, body: bytes, image: int, bad: int) -> bytes:
    if operation == INIT:
        return struct.pack("IIIIHHI", 7, 22, 0, 0, 0, 0, 65536)
    if operation == GETATTR:
        return struct.pack("QII6Q10I", 60, 0, 0, 1, os.fstat(image).st_size, *[0] * 7, 0o100600, 1, *[0] * 5)
    if operation == OPEN:
        return struct.pack("QII", 0, DIRECT_IO, 0)
    if operation not in (READ, WRITE):
        raise OSError(errno.ENOSYS, "not implemented")
    offset, size = struct.unpack_from("8xQI", body)
    if operation == WRITE:
        return struct.pack("II", os.pwrite(image, body[40:], offset), 0)
    if offset <= bad < offset + size:
        raise OSError(errno.EIO, "bad sector")
    return os.pread(image, size, offset)


def serve(fuse: int, image: int, bad: int) -> None:
    while True:
        request = os.read(fuse, 1 << 20)
        operation, unique = struct.unpack_from("4xIQ", request)
        try:
            error, body = 0, answer(operation, request[40:], image, bad)
        except OSError as failure:
            error, body = -(failure.errno or errno.EIO), b""
        try:
            os.write(fuse, struct.pack("IiQ", 16 + len(body), error, unique) + body)
        except FileNotFoundError:
            # The request needed no answer.
            pass


def main(path: str, offset: str, script: str) -> int:
    fuse = os.open("/dev/fuse", os.O_RDWR)
    image = os.open(path, os.O_RDWR)
    options = f"fd={fuse},rootmode=100000,user_id=0,group_id=0,allow_other"
    if ctypes.CDLL(None).mount(b"bad-sector", path.encode(), b"fuse", 0, options.encode()) != 0:
        sys.exit("cannot mount FUSE")
    threading.Thread(target=serve, args=(fuse, image, int(offset)), daemon=True).start()
    disk = subprocess.check_output(["losetup", "--find", "--show", path], text=True).strip()
    try:
        return subprocess.call(["sh", "-ec", script], env=dict(os.environ, disk=disk))
    finally:
        subprocess.call(["losetup", "--detach", disk])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
