"""redis-py."""
import os

from opentelemetry.instrumentation.redis import RedisInstrumentor
from recorder import record
from redis import Redis

RedisInstrumentor().instrument()
redis = Redis("127.0.0.1", int(os.environ["REDIS_PORT"]))


def pipeline(n, add, transaction):
    commands = redis.pipeline(transaction=transaction)
    for i in range(n):
        add(commands, i)
    commands.execute()


record(
    quote=lambda n, word: redis.get(f"quote:{n}"),
    session=lambda n, word: redis.get(f"session:{n}:user"),
    store=lambda n, word: redis.set(f"quote:{n}", word, ex=n),
    quotes=lambda n, word: redis.mget([f"quote:{i}" for i in range(n)]),
    cart=lambda n, word: redis.hset(f"cart:{n}", mapping={f"sku{i}": word for i in range(n)}),
    push=lambda n, word: redis.rpush("jobs", *[word] * n),
    rank=lambda n, word: redis.zadd("volume", {f"{word}{i}": i for i in range(n)}),
    delete=lambda n, word: redis.delete(*[f"cart:{i}" for i in range(n)]),
    script=lambda n, word: redis.eval("return #KEYS", n, *[f"lock:{i}" for i in range(n)]),
    limit=lambda n, word: pipeline(n, lambda commands, i: commands.incr(f"rate:{i}").expire(f"rate:{i}", 60), True),
    carts=lambda n, word: pipeline(n, lambda commands, i: commands.hgetall(f"cart:{i}"), False),
)
