"""Runs on the machine, in the background: accepts TCP connections and echoes UDP on the ports that it is given."""
import os
import select
import socket
import sys


def bound(kind: int, port: int) -> socket.socket:
    server = socket.socket(socket.AF_INET6, kind)
    server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    server.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    server.bind(("::", port))
    if kind == socket.SOCK_STREAM:
        server.listen(64)
    return server


def main() -> None:
    servers = [bound(kind, int(port)) for port in sys.argv[1:] for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM)]
    # The caller goes on once every port is open.
    if os.fork():
        return
    while True:
        for server in select.select(servers, [], [])[0]:
            if server.type == socket.SOCK_STREAM:
                server.accept()[0].close()
            else:
                server.sendto(*server.recvfrom(16))


if __name__ == "__main__":
    main()
