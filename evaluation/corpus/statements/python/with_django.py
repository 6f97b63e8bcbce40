"""Django on PostgreSQL."""
import operator
from functools import reduce

import django
from django.conf import settings
from opentelemetry.instrumentation.psycopg2 import Psycopg2Instrumentor
from recorder import SIZES, record

Psycopg2Instrumentor().instrument(skip_dep_check=True)
settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "django"}})
django.setup()

from django.db import connection, models, transaction
from django.db.models import F, Q, Sum


def model(name, table, **fields):
    meta = type("Meta", (), {"app_label": "shop", "db_table": table})
    made = type(name, (models.Model,), {"__module__": __name__, "Meta": meta, **fields})
    with connection.schema_editor() as editor:
        editor.create_model(made)
    return made


number = lambda: models.IntegerField(null=True)
Order = model("Order", "shop_order", symbol=models.TextField(), amount=number(), leg_1=number(), leg_2=number())
Wide = model("Wide", "shop_report", **{f"figure_{a}{b}": number() for a in "abcd" for b in "abcdefghijklmnopqrstuvwxyz"})
fills = {n: model(f"Fill{n}", f"fills_2026_{n:02}", amount=number()) for n in SIZES}
shards = {n: model(f"Account{n}", f"accounts_{n}", amount=number()) for n in SIZES}
orders = Order.objects


def savepoint(n, word):
    with transaction.atomic(), transaction.atomic():
        transaction.set_rollback(True)


record(
    by_symbol=lambda n, word: list(orders.filter(symbol=word)),
    by_first_leg=lambda n, word: list(orders.filter(leg_1=n)),
    by_second_leg=lambda n, word: list(orders.filter(leg_2=n)),
    by_ids=lambda n, word: list(orders.filter(id__in=range(n))),
    any_prefix=lambda n, word: list(orders.filter(reduce(operator.or_, [Q(symbol__startswith=word + str(i)) for i in range(n)]))),
    any_pair=lambda n, word: list(orders.filter(reduce(operator.or_, [Q(symbol=word, amount=i) for i in range(n)]))),
    page=lambda n, word: list(orders.order_by("id")[10 * n : 11 * n]),
    totals=lambda n, word: list(orders.values("symbol").annotate(total=Sum("amount")).filter(total__gt=n)),
    bulk_create=lambda n, word: orders.bulk_create([Order(symbol=word, amount=i or None) for i in range(n)]),
    bulk_update=lambda n, word: orders.bulk_update([Order(id=i + 1, symbol=word, amount=i) for i in range(n)], ["symbol", "amount"]),
    increment=lambda n, word: orders.filter(id=n).update(amount=F("amount") + n),
    delete=lambda n, word: orders.filter(amount__lt=-n).delete(),
    wide_by_id=lambda n, word: list(Wide.objects.filter(id=n)),
    wide_by_figure=lambda n, word: list(Wide.objects.filter(figure_aa=n)),
    monthly=lambda n, word: list(fills[n].objects.filter(amount__gt=n)),
    sharded=lambda n, word: list(shards[n].objects.filter(amount__gt=n)),
    savepoint=savepoint,
)
