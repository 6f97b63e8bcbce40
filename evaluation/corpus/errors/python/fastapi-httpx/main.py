# Server: a gateway, on FastAPI with HTTPX and Pydantic.
import asyncio
import os

import httpx
import pydantic
import uvicorn
from fastapi import FastAPI, Response
from telemetry import record

ID, CUSTOMER = os.environ["ORDER_ID"], os.environ["CUSTOMER"]
app = FastAPI()


#+ @app.get("/health")
#+ async def health():
#+     return "ok"
class Order(pydantic.BaseModel):
    size: int


@app.exception_handler(Exception)
async def failed(request, error):
    record(error)
    return Response(status_code=500)


async def call(port, path):
    async with httpx.AsyncClient(trust_env=False) as client:
        response = await client.get(f"http://127.0.0.1:{os.environ[port]}/{path}")
        return response.raise_for_status()


@app.get("/rates")
async def rates():
    # fault rates: a wrong port
    return await call("CLOSED_PORT", "rates")


@app.get("/limits")
async def limits():
    # fault limits: a wrong port, with the same type and message as rates
    return await call("CLOSED_PORT", f"limits/{ID}")


@app.get("/profile")
async def profile():
    # fault profile: a wrong path
    return await call("UPSTREAM_PORT", f"404/customers/{CUSTOMER}")


@app.get("/order")
def order():
    # fault order: a name in a numeric field, on a worker thread
    return Order(size=CUSTOMER)


async def position(book):
    # fault positions: a missing key, in a task group
    return book[CUSTOMER]


@app.get("/positions")
async def positions():
    async with asyncio.TaskGroup() as group:
        group.create_task(position({}))


async def margin(book):
    # fault margins: another missing key, in a task group
    return book[CUSTOMER]


@app.get("/margins")
async def margins():
    async with asyncio.TaskGroup() as group:
        group.create_task(margin({}))


uvicorn.run(app, host="127.0.0.1", port=int(os.environ["PORT"]), log_level="critical")
