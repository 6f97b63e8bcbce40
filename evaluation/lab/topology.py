"""The lab's system: a parcel carrier.

A route is a list of steps, which service.py and Service.java carry out:

    call HOST ROUTE      an HTTP request
    sql HOST STATEMENT   a statement with one parameter, a random key
    cached HOST ROUTE    a read from the cache; on a miss, an HTTP request and a write to the cache
    publish QUEUE        a message
    spool                a write to a file
"""

from dataclasses import dataclass


@dataclass(frozen=True)
class Service:
    routes: dict[str, list[str]]
    """The steps by path or, for a consumer, by queue."""
    is_java: bool = False
    replicas: int = 1

    @property
    def is_consumer(self) -> bool:
        return not next(iter(self.routes)).startswith("/")

    def steps(self, *verbs: str) -> list[str]:
        return [
            step for steps in self.routes.values() for step in steps if step.split()[0] in verbs
        ]


CACHE = "rate-cache"
BROKER = "broker"
PROVIDERS = ["api.geocoder.test", "api.customs.test"]
QUEUES = ["labels", "scans"]
TABLES = {
    "accounts": "accounts-db",
    "tariffs": "accounts-db",
    "shipments": "parcels-db",
    "events": "parcels-db",
}
DATABASES = sorted(set(TABLES.values()))
ROWS = 200_000


def select(table: str) -> str:
    return f"sql {TABLES[table]} SELECT id, state FROM {table} WHERE ref = ?"


def update(table: str) -> str:
    return f"sql {TABLES[table]} UPDATE {table} SET state = state + 1 WHERE ref = ?"


SERVICES = {
    "portal": Service(
        {
            "/quotes": ["call rates /rates"],
            "/shipments": ["call accounts /sessions", "call booking /bookings"],
            "/parcels": ["call tracking /history"],
        }
    ),
    "booking": Service(
        {
            "/bookings": [
                "call rates /rates",
                "call api.customs.test /declarations",
                update("shipments"),
                "spool",
                "publish labels",
            ]
        },
        is_java=True,
    ),
    "tracking": Service(
        {
            "/history": ["call accounts /sessions", select("shipments"), select("events")],
            "/scans": [select("shipments"), "spool", "publish scans"],
        },
        is_java=True,
    ),
    "rates": Service(
        {"/rates": ["cached api.geocoder.test /places", select("tariffs"), "spool"]}, replicas=3
    ),
    "accounts": Service({"/sessions": [select("accounts"), update("accounts")]}),
    "labeler": Service({"labels": [select("shipments"), "spool"]}),
    "sorter": Service({"scans": [update("events")]}),
}

LOAD = [
    ("portal", "/quotes", 1.2),
    ("portal", "/shipments", 0.8),
    ("portal", "/parcels", 0.8),
    ("tracking", "/scans", 0.7),
]
"""Service, route and requests per second."""

CUSTOMERS = {
    "account.id": {
        f"acct-{number:03}": percent
        for number, percent in enumerate([2, 3, 4, 5, 6, 8, 10, *[1] * 62], 101)
    },
    "destination.country": dict(
        zip(
            ["NZ", "PT", "IE", "AT", "SE", "NL", "FR", "DE", "US"],
            [2, 3, 4, 5, 6, 8, 10, 30, 32],
            strict=True,
        )
    ),
}
"""For each attribute, the percentage of the portal's requests with each value.

The values travel in the header `customer`. Only the portal's server span records them.
"""
