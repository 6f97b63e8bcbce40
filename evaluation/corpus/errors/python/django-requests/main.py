# Server: billing, on Django with its ORM and Requests.
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import django
import requests
from django.conf import settings
from django.core.management import execute_from_command_line
from django.core.signals import got_request_exception
from django.db import models
from django.urls import path
from telemetry import record

ID, CUSTOMER = int(os.environ["ORDER_ID"]), os.environ["CUSTOMER"]
settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], SECRET_KEY="example",
                   DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
django.setup()
got_request_exception.connect(lambda **_: record(sys.exception()), weak=False)


#+ def health(request):
#+     return django.http.HttpResponse("ok")
class Invoice(models.Model):
    total = models.IntegerField()

    class Meta:
        app_label = "billing"


class BillingError(Exception):
    pass


def fetch(port, resource):
    try:
        return requests.get(f"http://127.0.0.1:{os.environ[port]}/{resource}").json()
    except requests.RequestException as error:
        raise BillingError(f"cannot bill {CUSTOMER}") from error


def invoice(request):
    # fault invoice: the table was not created
    return Invoice.objects.get(pk=ID)


def overdue(request):
    # fault overdue: an unknown field
    return Invoice.objects.filter(due=ID)


def tax(request):
    # fault tax: a wrong port, wrapped
    return fetch("CLOSED_PORT", f"tax/{ID}")


def address(request):
    # fault address: the response is not JSON, wrapped by the same helper
    return fetch("UPSTREAM_PORT", f"200/{CUSTOMER}")


def amount(order):
    # fault charge, refund: reads the wrong field; reached from two views
    return Decimal(order["customer"])


def charge(request):
    return amount({"customer": CUSTOMER, "total": "1"})


def refund(request):
    with ThreadPoolExecutor() as pool:
        return pool.submit(amount, {"customer": CUSTOMER, "total": "1"}).result()


urlpatterns = [path(view.__name__, view) for view in (invoice, overdue, tax, address, charge, refund)]
execute_from_command_line(["main", "runserver", "--noreload", "--skip-checks", "127.0.0.1:" + os.environ["PORT"]])
