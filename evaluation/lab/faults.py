"""The faults and harmless changes. Entering a context injects one, and leaving it repairs it."""

import random
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass
from functools import partial

from system import System
from topology import CACHE, CUSTOMERS, DATABASES, PROVIDERS, SERVICES, TABLES


@dataclass(frozen=True)
class Change:
    kind: str
    causes: str
    """The accepted causes, as in labels.csv; empty if the change is harmless."""
    description: str
    apply: Callable[[System], AbstractContextManager[None]]
    is_noticeable: bool = True
    """Whether users would notice: errors, a much higher latency, or messages that wait."""
    shared_value: str = ""
    """The attribute value that the affected requests share, if only some are affected."""


@contextmanager
def switch(system: System, name: str, fault: str) -> Iterator[None]:
    """A fault inside all instances of a service, which check for a file of that name."""
    files = [
        system.instance_home(name, replica) / fault for replica in range(SERVICES[name].replicas)
    ]
    for file in files:
        file.touch()
    yield
    for file in files:
        file.unlink()


@contextmanager
def statements(system: System, host: str, inject: list[str], repair: list[str]) -> Iterator[None]:
    system.databases[host].run(*inject)
    yield
    system.databases[host].run(*repair)


@contextmanager
def table_lock(system: System, table: str) -> Iterator[None]:
    database = system.databases[TABLES[table]]
    session = database.session("BEGIN", f"LOCK TABLE {table}", "SELECT pg_sleep(600)")
    yield
    session.send_signal(signal.SIGINT)
    session.wait()


@contextmanager
def database_down(system: System, host: str) -> Iterator[None]:
    database = system.databases[host]
    database.process.send_signal(signal.SIGINT)
    database.process.wait()
    yield
    database.start()


@contextmanager
def cache_full(system: System) -> Iterator[None]:
    command = ["redis-cli", "-p", str(system.ports[CACHE][0]), "config", "set", "maxmemory"]
    subprocess.run([*command, "1"], stdout=subprocess.DEVNULL, check=True)
    yield
    subprocess.run([*command, "0"], stdout=subprocess.DEVNULL, check=True)


@contextmanager
def provider_fault(system: System, host: str, fault: str) -> Iterator[None]:
    system.providers[host].fault = fault
    yield
    system.providers[host].fault = ""


@contextmanager
def hung(system: System, name: str, replica: int = 0) -> Iterator[None]:
    process = system.cache if name == CACHE else system.instances[name, replica]
    process.send_signal(signal.SIGSTOP)
    yield
    process.send_signal(signal.SIGCONT)


@contextmanager
def killed(system: System, name: str, replica: int = 0) -> Iterator[None]:
    system.instances[name, replica].kill()
    yield
    system.instances[name, replica] = system.start(name, replica)


@contextmanager
def deploy(system: System, name: str, defect: str = "") -> Iterator[None]:
    system.deploy(name, defect)
    yield
    if defect:
        system.deploy(name)


@contextmanager
def burst(system: System) -> Iterator[None]:
    system.load_factor = 2.5
    yield
    system.load_factor = 1


@contextmanager
def both(system: System, first: Change, second: Change) -> Iterator[None]:
    with first.apply(system), second.apply(system):
        yield


PYTHON = [name for name, service in SERVICES.items() if not service.is_java]
CONSUMERS = [name for name, service in SERVICES.items() if service.is_consumer]
SERVERS = [name for name in SERVICES if name not in CONSUMERS]


def switches(kind: str, names: list[str], description: str) -> list[Change]:
    return [
        Change(kind, name, description.format(name), partial(switch, name=name, fault=kind))
        for name in names
    ]


def catalog() -> list[list[Change]]:
    """For each kind of fault, its possible targets."""

    def having(*verbs: str) -> list[str]:
        return [name for name in SERVERS if SERVICES[name].steps(*verbs)]

    def read_only(value: str) -> list[str]:
        return [
            f"ALTER SYSTEM SET default_transaction_read_only = {value}",
            "SELECT pg_reload_conf()",
        ]

    replicas = [
        (name, replica)
        for name, s in SERVICES.items()
        if s.replicas > 1
        for replica in range(s.replicas)
    ]
    return [
        [
            Change("table_lock", host, f"A session locks {table}", partial(table_lock, table=table))
            for table, host in TABLES.items()
        ],
        [
            Change(
                "dropped_index",
                host,
                f"The index of {table} is dropped",
                partial(
                    statements,
                    host=host,
                    inject=[f"DROP INDEX {table}_ref"],
                    repair=[f"CREATE INDEX {table}_ref ON {table} (ref)"],
                ),
                is_noticeable=False,
            )
            for table, host in TABLES.items()
        ],
        [
            Change(
                "read_only_database",
                host,
                f"{host} rejects writes",
                partial(statements, host=host, inject=read_only("on"), repair=read_only("off")),
            )
            for host in DATABASES
        ],
        [
            Change("database_down", host, f"{host} is shut down", partial(database_down, host=host))
            for host in DATABASES
        ],
        [Change("hung_cache", CACHE, "Redis is stopped with SIGSTOP", partial(hung, name=CACHE))],
        [Change("full_cache", CACHE, "Redis is out of memory and rejects writes", cache_full)],
        [
            Change(
                "rate_limit",
                host,
                f"{host} responds with 429 to 60 % of calls",
                partial(provider_fault, host=host, fault="rate_limit"),
            )
            for host in PROVIDERS
        ],
        [
            Change(
                "slow_provider",
                host,
                f"{host} takes 900 ms instead of 30",
                partial(provider_fault, host=host, fault="slow_provider"),
            )
            for host in PROVIDERS
        ],
        [
            Change(
                "expired_credential",
                f"{name};{host}",
                f"The token of {name} has expired; {host} responds with 401",
                partial(switch, name=name, fault="expired_credential"),
            )
            for host in PROVIDERS
            for name, s in SERVICES.items()
            if any(host in step for step in s.steps("call", "cached"))
        ],
        [
            Change(
                "dead_instance",
                name,
                f"{name}-{replica + 1} is killed",
                partial(killed, name=name, replica=replica),
            )
            for name, replica in replicas
        ],
        [
            Change(
                "hung_instance",
                name,
                f"{name}-{replica + 1} is stopped with SIGSTOP",
                partial(hung, name=name, replica=replica),
            )
            for name, replica in replicas
        ],
        [
            Change(
                "hung_service", name, f"{name} is stopped with SIGSTOP", partial(hung, name=name)
            )
            for name in having("sql")
            if SERVICES[name].replicas == 1
        ],
        switches("pool_exhaustion", having("sql"), "{} leaks its pooled connections"),
        switches(
            "thread_exhaustion",
            [name for name in SERVERS if name not in PYTHON],
            "Exports occupy all threads of {}",
        ),
        switches(
            "retry_storm", having("call"), "{} gets a timeout of 2 ms and seven immediate retries"
        ),
        switches("disk_full", having("spool"), "The disk of {} is full"),
        switches("stalled_consumer", CONSUMERS, "{} stops consuming"),
        switches("slow_consumer", CONSUMERS, "{} takes 2.5 s per message and falls behind"),
        [
            Change(
                "deploy_exception",
                name,
                f"A new version of {name} fails 40 % of requests",
                partial(deploy, name=name, defect="exception"),
            )
            for name in PYTHON
            if name in SERVERS
        ],
        [
            Change(
                "deploy_n_plus_one",
                name,
                f"A new version of {name} runs each statement 25 times",
                partial(deploy, name=name, defect="n_plus_one"),
                is_noticeable=False,
            )
            for name in PYTHON
            if name in having("sql")
        ],
    ]


def choose_faults(rng: random.Random) -> list[Change]:
    """Two faults of each kind, with different targets if possible, in random order."""
    kinds = {targets[0].kind: targets for targets in catalog()}
    faults = [
        fault for targets in kinds.values() for fault in (rng.sample(targets, len(targets)) * 2)[:2]
    ]
    # The faults of a pair are on different paths, so that neither hides the other.
    for one, other in [
        ("slow_provider", "stalled_consumer"),
        ("dead_instance", "thread_exhaustion"),
    ]:
        first, second = rng.choice(kinds[one]), rng.choice(kinds[other])
        faults.append(
            Change(
                "two_faults",
                f"{first.causes}+{second.causes}",
                f"{first.description}; {second.description}",
                partial(both, first=first, second=second),
            )
        )
    rng.shuffle(faults)
    return faults


def choose_small_shares(rng: random.Random) -> list[Change]:
    """For each share from 2 to 10 %, one value whose requests fail and one whose are slow."""
    faults = []
    for kind, effect in [("share_errors", "fail"), ("share_slow", "take 1 s longer")]:
        for percent in [2, 3, 4, 5, 6, 8, 10]:
            key, shares = rng.choice(list(CUSTOMERS.items()))
            value = next(value for value, share in shares.items() if share == percent)
            # The other provider is behind a cache, so its share would be another.
            target = rng.choice([*SERVERS, "api.customs.test"])
            fault = f"{kind}-{value}"
            faults.append(
                Change(
                    kind,
                    target,
                    f"In {target}, the {percent} % of requests with {key} = {value} {effect}",
                    partial(provider_fault, host=target, fault=fault)
                    if target in PROVIDERS
                    else partial(switch, name=target, fault=fault),
                    shared_value=value,
                )
            )
    rng.shuffle(faults)
    return faults


def choose_controls(rng: random.Random) -> list[Change]:
    """The seven healthy ranges of one copy: two deploys, two bursts and three without a change."""
    controls = [
        Change(
            "control_deploy",
            "",
            f"{name} is deployed without a change",
            partial(deploy, name=name),
            False,
        )
        for name in rng.sample(PYTHON, 2)
    ]
    controls += [Change("control_burst", "", "Traffic rises to 2.5 times", burst, False)] * 2
    controls += [Change("control_healthy", "", "No change", lambda _: nullcontext(), False)] * 3
    rng.shuffle(controls)
    return controls
