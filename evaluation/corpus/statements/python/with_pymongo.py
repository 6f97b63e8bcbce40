"""PyMongo."""
import os
from datetime import datetime

from bson import ObjectId
from opentelemetry.instrumentation.pymongo import PymongoInstrumentor
from pymongo import MongoClient, UpdateOne
from recorder import record

PymongoInstrumentor().instrument(capture_statement=True)
shop = MongoClient("127.0.0.1", int(os.environ["MONGO_PORT"])).shop
orders = shop.orders

record(
    by_id=lambda n, word: orders.find_one({"_id": ObjectId()}),
    by_symbol=lambda n, word: orders.find_one({"symbol": word}),
    quote_by_symbol=lambda n, word: shop.quotes.find_one({"symbol": word}),
    by_amounts=lambda n, word: list(orders.find({"amount": {"$in": list(range(n))}})),
    any_pair=lambda n, word: list(orders.find({"$or": [{"symbol": word, "amount": i} for i in range(n)]})),
    since=lambda n, word: list(orders.find({"time": {"$gt": datetime(2026, n, n)}})),
    insert_many=lambda n, word: orders.insert_many([{"symbol": word, "amount": i, "tags": [word] * n} for i in range(n)]),
    bulk_update=lambda n, word: orders.bulk_write([UpdateOne({"amount": i}, {"$set": {"symbol": word}}) for i in range(n)]),
    increment=lambda n, word: orders.update_one({"symbol": word}, {"$inc": {"amount": n}}),
    delete=lambda n, word: orders.delete_many({"amount": {"$lt": -n}}),
    monthly=lambda n, word: shop[f"fills_2026_{n:02}"].find_one({"symbol": word}),
)
