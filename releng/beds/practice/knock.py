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
outages: Dict[str, float] = {}


def knock(service: str) -> None:
    first = 0.0
    while True:
        tried = time.monotonic()
        try:
            socket.create_connection(SERVICES[service], 0.2).close()
        except OSError:
            first = first or tried
            outages[service] = time.monotonic() - first
        time.sleep(0.2)


for name in sys.argv[1:]:
    threading.Thread(target=knock, args=(name,), daemon=True).start()
sys.stdin.read()
print(json.dumps(outages))
