"""A Python service of the lab. It creates no spans and runs under opentelemetry-instrument."""

# The linter runs without the service's libraries.
# mypy: disable-error-code="import-not-found,import-untyped"

import logging
import os
import queue
import random
import signal
import socket
import threading
import time
from collections import defaultdict
from pathlib import Path
from typing import Any

import flask
import pika
import psycopg2
import redis
import requests
from opentelemetry import trace
from topology import BROKER, CACHE, CUSTOMERS, ROWS, SERVICES
from werkzeug.serving import make_server

NAME = os.environ["OTEL_SERVICE_NAME"]
SERVICE = SERVICES[NAME]
HOME = Path(os.environ["LAB_HOME"])
DEFECT = os.environ["LAB_DEFECT"]
PORTS = {host: ports for host, *ports in map(str.split, os.environ["LAB_PORTS"].splitlines())}
POOL_SIZE = 4

log = logging.getLogger(NAME)
# All host names of the lab are aliases of the loopback address.
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest, **named: resolve("127.0.0.1", *rest, **named)
http = requests.Session()
http.trust_env = False
cache = redis.Redis(CACHE, int(PORTS[CACHE][0]), socket_timeout=0.5, retry=None)


def has(fault: str) -> bool:
    return (HOME / fault).exists()


def customer() -> str:
    return str(flask.request.headers.get("customer", "")) if flask.has_request_context() else ""


def affects_customer(fault: str) -> bool:
    return any(has(f"{fault}-{value}") for value in customer().split())


def new_pool() -> queue.LifoQueue[Any]:
    pool: queue.LifoQueue[Any] = queue.LifoQueue()
    for _ in range(POOL_SIZE):
        pool.put(None)
    return pool


pools: dict[str, queue.LifoQueue[Any]] = defaultdict(new_pool)


def call(host: str, route: str) -> None:
    attempts, timeout = (8, 0.002) if has("retry_storm") else (1, 4 if NAME == "portal" else 2)
    for remaining in reversed(range(attempts)):
        try:
            token = "expired" if has("expired_credential") else "valid"
            url = f"http://{host}:{random.choice(PORTS[host])}{route}"
            headers = {"authorization": token, "customer": customer()}
            http.get(url, headers=headers, timeout=timeout).raise_for_status()
            return
        except requests.RequestException:
            if not remaining:
                raise


def sql(host: str, statement: str) -> None:
    try:
        connection = pools[host].get(timeout=1)
    except queue.Empty:
        raise TimeoutError(f"no free connection to {host} after 1 s") from None
    try:
        if connection is None or connection.closed:
            connection = psycopg2.connect(
                host=host, hostaddr="127.0.0.1", port=PORTS[host][0], user="lab", dbname="postgres"
            )
            connection.autocommit = True
        for _ in range(25 if DEFECT == "n_plus_one" else 1):
            with connection.cursor() as cursor:
                cursor.execute(statement.replace("?", "%s"), (random.randrange(ROWS),))
    finally:
        if has("pool_exhaustion"):
            threading.Thread(target=release, args=(host, connection)).start()
        else:
            release(host, connection)


def release(host: str, connection: Any) -> None:
    wait_while("pool_exhaustion")
    pools[host].put(connection)


def wait_while(fault: str) -> None:
    while has(fault):
        time.sleep(0.2)


def cached(host: str, route: str) -> None:
    key = f"place:{random.randrange(20)}"
    try:
        if cache.get(key):
            return
    except redis.TimeoutError as error:
        log.warning("cache read failed: %s", error)
        call(host, route)
        return
    call(host, route)
    cache.set(key, "1", ex=10)


def spool() -> None:
    with open("/dev/full" if has("disk_full") else HOME / "spool", "w") as file:
        file.write("record")


STEPS: dict[str, Any] = {"call": call, "sql": sql, "cached": cached, "spool": spool}


def handle(route: str) -> int:
    if NAME == "portal":
        trace.get_current_span().set_attributes(
            dict(zip(CUSTOMERS, customer().split(), strict=True))
        )
    try:
        if affects_customer("share_errors"):
            raise LookupError("no contract")
        if affects_customer("share_slow"):
            time.sleep(1)
        if DEFECT == "exception" and random.random() < 0.4:
            raise KeyError("postal_code")
        for step in SERVICE.routes[route]:
            verb, *arguments = step.split(" ", 2)
            STEPS[verb](*arguments)
    except Exception as error:
        log.exception("%s failed: %s", route, error)  # noqa: TRY401 - as many applications do
        return 500
    log.info("handled %s", route)
    return 200


def serve() -> None:
    app = flask.Flask(NAME)
    for route in SERVICE.routes:
        app.add_url_rule(route, route, lambda route=route: ("", handle(route)))
    # The port is shared so that a new version can start before the old one stops.
    listener = socket.create_server(("127.0.0.1", int(os.environ["LAB_PORT"])), reuse_port=True)
    server = make_server("127.0.0.1", 0, app, threaded=True, fd=listener.detach())
    signal.signal(signal.SIGTERM, lambda *_: threading.Thread(target=server.shutdown).start())
    (HOME / "ready").touch()
    server.serve_forever()
    time.sleep(1)  # Requests in progress finish.


def consume() -> None:
    (route,) = SERVICE.routes

    def on_message(channel: Any, method: Any, _properties: Any, _body: bytes) -> None:
        handle(route)
        if has("slow_consumer"):
            time.sleep(2.5)
        channel.basic_ack(method.delivery_tag)

    connection = pika.BlockingConnection(
        pika.ConnectionParameters(
            BROKER, int(PORTS[BROKER][0]), os.environ["LAB_VHOST"], heartbeat=0
        )
    )
    channel = connection.channel()
    channel.basic_qos(prefetch_count=1)
    channel.basic_consume(route, on_message)
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    (HOME / "ready").touch()
    while not stopped.is_set():
        wait_while("stalled_consumer")
        connection.process_data_events(0.5)
    connection.close()


log.setLevel(logging.INFO)
logging.getLogger("werkzeug").setLevel(logging.WARNING)
if SERVICE.is_consumer:
    consume()
else:
    serve()
