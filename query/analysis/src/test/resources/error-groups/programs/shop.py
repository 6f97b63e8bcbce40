import asyncio
import json
import sys
import traceback


def require(is_valid, message):
    if not is_valid:
        raise ValueError(message)


def quantity(order):
    require(False, f"order {order} is invalid")


def account(order):
    require(False, f"order {order} is invalid")


def wrapped(order):
    try:
        return {}[f"sku-{order}"]
    except KeyError as error:
        raise LookupError(f"order {order} has no price") from error


def library(order):
    return json.loads(" " * (order % 7) + "{")


def comprehension(order):
    return [order / line for line in range(2)]


async def post(order):
    raise ConnectionError(f"ledger rejected order {order}")


def coroutine(order):
    asyncio.run(post(order))


def recursion(order, depth=0):
    if depth < order % 5:
        recursion(order, depth + 1)
    raise NotImplementedError(f"order {order}")


def handle(fault, order):
    fault(order)


def serve(fault, order):
    handle(fault, order)


def main():
    for fault in quantity, account, wrapped, library, comprehension, coroutine, recursion:
        for order in sys.argv[1:]:
            try:
                serve(fault, int(order))
            except Exception as error:
                print(f"#### {fault.__name__}\n{type(error).__qualname__}\n{error}")
                print(traceback.format_exc(), end="")


main()
