"""peewee on SQLite."""
import operator
from functools import reduce

from opentelemetry.instrumentation.sqlite3 import SQLite3Instrumentor
from recorder import SIZES, record

SQLite3Instrumentor().instrument()

from peewee import IntegerField, Model, SqliteDatabase, TextField, fn

database = SqliteDatabase(":memory:")


def model(table):
    meta = type("Meta", (), {"database": database, "table_name": table})
    made = type(table, (Model,), {"Meta": meta, "symbol": TextField(), "amount": IntegerField(null=True)})
    made.create_table()
    return made


Order = model("orders")
fills = {n: model(f"fills_y2026m{n:02}") for n in SIZES}


def savepoint(n, word):
    with database.atomic(), database.atomic():
        pass


record(
    by_symbol=lambda n, word: Order.get_or_none(Order.symbol == word),
    by_ids=lambda n, word: list(Order.select().where(Order.id.in_(list(range(n))))),
    other_ids=lambda n, word: list(Order.select().where(Order.id.not_in(list(range(n))))),
    any_amount=lambda n, word: list(Order.select().where(reduce(operator.or_, [Order.amount == i for i in range(n)]))),
    maximum=lambda n, word: Order.select(fn.MAX(Order.amount)).where(Order.amount.between(-n, n)).scalar(),
    insert_many=lambda n, word: Order.insert_many([{"symbol": word, "amount": i} for i in range(n)]).execute(),
    replace=lambda n, word: Order.replace(id=n, symbol=word).execute(),
    bulk_update=lambda n, word: Order.bulk_update([Order(id=i + 1, amount=i) for i in range(n)], ["amount"]),
    monthly=lambda n, word: list(fills[n].select().paginate(n + 1, 10)),
    savepoint=savepoint,
)
