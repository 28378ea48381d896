"""A client, which runs on a node until its input ends. It then prints how long each service was out of reach."""
import json
import socket
import sys
import threading
import time
from typing import Dict

SERVICES = {"web": ("192.168.10.61", 80), "proxy": ("172.16.5.62", 443), "pg": ("192.168.10.63", 5432),
            "app": ("192.168.10.64", 8081), "cache": ("192.168.10.65", 6379), "static": ("192.168.10.66", 8443),
            "my": ("192.168.10.67", 3306)}
# PostgreSQL moves within a second, and the bound doubles any error in that.
PAUSE = 0.05
outages: Dict[str, float] = {}


def knock(service: str) -> None:
    first = 0.0
    is_down = False
    while True:
        tried = time.monotonic()
        try:
            socket.create_connection(SERVICES[service], 0.1).close()
            is_down, was_down = False, is_down
        except OSError:
            first = first or tried
            is_down = was_down = True
        # An outage lasts from the first try that fails until the first that succeeds again.
        if was_down:
            outages[service] = tried - first
        time.sleep(PAUSE)


for name in sys.argv[1:]:
    threading.Thread(target=knock, args=(name,), daemon=True).start()
sys.stdin.read()
print(json.dumps(outages))
