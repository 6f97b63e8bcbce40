"""The HTTP servers in the lab's own process: the outside providers and the OTLP recorder."""

import random
import struct
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Server:
    """Listens on a free loopback port until the process ends."""

    def __init__(self) -> None:
        respond = self.respond

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                self.send_response_only(respond(self))
                self.send_header("content-length", "0")
                self.end_headers()

            do_POST = do_GET

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        # Clients that time out disconnect, which is no error here.
        server.handle_error = lambda *_: None  # type: ignore[method-assign]
        self.port = server.server_port
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def respond(self, request: BaseHTTPRequestHandler) -> int:
        raise NotImplementedError


class Provider(Server):
    fault = ""

    def respond(self, request: BaseHTTPRequestHandler) -> int:
        if request.headers["authorization"] != "valid":
            return 401
        if self.fault == "rate_limit" and random.random() < 0.6:
            return 429
        fault, _, value = self.fault.partition("-")
        if value in request.headers.get("customer", "").split():
            if fault == "share_errors":
                return 500
            time.sleep(1)
        time.sleep(random.lognormvariate(0, 0.3) * (0.9 if self.fault == "slow_provider" else 0.03))
        return 200


class Recorder(Server):
    """Appends each OTLP request to a file, in the format that README.md describes."""

    def __init__(self, path: Path) -> None:
        self.file = path.open("wb", buffering=0)
        self.lock = threading.Lock()
        super().__init__()

    def respond(self, request: BaseHTTPRequestHandler) -> int:
        length = int(request.headers["content-length"])
        body = request.rfile.read(length)
        if len(body) < length:
            return 400
        signal = request.path.removeprefix("/v1/")[0].encode()
        with self.lock:
            self.file.write(struct.pack("<QcI", time.time_ns(), signal, length) + body)
        return 200
