"""Saves the Collector's requests and the scrapes of kube-state-metrics in the current directory."""

import gzip
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        _, tenant, _, signal = self.path.split("/")
        with open(f"{tenant}-{signal}.jsonl", "ab") as file:
            file.write(
                gzip.decompress(self.rfile.read(int(self.headers["Content-Length"]))) + b"\n"
            )
        self.send_response_only(200)
        self.end_headers()


def scrape(url: str) -> None:
    while True:
        time.sleep(30)
        with urllib.request.urlopen(url) as response, open("kube-state-metrics.txt", "a") as file:
            lines, millis = response.read().decode().splitlines(), int(time.time() * 1000)
            file.writelines(f"{line} {millis}\n" for line in lines if not line.startswith("#"))


def start(metrics_url: str) -> str:
    """Returns the URL for the Collector, to which it must append a tenant."""
    server = HTTPServer(("127.0.0.1", 0), Receiver)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    threading.Thread(target=scrape, args=[metrics_url], daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"
