# Server: a shop, on Flask with SQLAlchemy and SQLite.
import os

import sqlalchemy
from flask import Flask, render_template_string
from telemetry import record

ID, CUSTOMER = int(os.environ["ORDER_ID"]), os.environ["CUSTOMER"]
app = Flask("shop")
engine = sqlalchemy.create_engine("sqlite://", poolclass=sqlalchemy.StaticPool, connect_args={"check_same_thread": False})
prices = {}


#+ @app.get("/health")
#+ def health():
#+     return "ok"
@app.errorhandler(Exception)
def failed(error):
    record(error)
    return "", 500


def query(sql, **values):
    with engine.begin() as connection:
        return connection.execute(sqlalchemy.text(sql), values)


def cached(key, load):
    try:
        return prices[key]
    except KeyError:
        return load()


@app.get("/basket")
def basket():
    # fault basket: a missing table
    return query("select * from baskets where id = :id", id=ID)


@app.get("/wishes")
def wishes():
    # fault wishes: another missing table, through the same helper
    return query("select * from wishes where customer = :name", name=CUSTOMER)


@app.get("/price")
def price():
    # fault price: a division by zero while a cache miss is handled
    return cached(ID, lambda: ID / len(prices))


@app.get("/rebate")
def rebate():
    # fault rebate: parses a name as a number while a cache miss is handled
    return cached(CUSTOMER, lambda: int(CUSTOMER))


@app.get("/receipt")
def receipt():
    # fault receipt: the template uses an undefined variable
    return render_template_string("{{ order.customer.name }}", id=ID)


app.run("127.0.0.1", int(os.environ["PORT"]))
