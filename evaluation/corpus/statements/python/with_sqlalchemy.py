"""SQLAlchemy on PostgreSQL."""
from opentelemetry.instrumentation.sqlalchemy import SQLAlchemyInstrumentor
from recorder import SIZES, record
from sqlalchemy import Column, Integer, Text, and_, case, create_engine, delete, func, insert, or_, select, tuple_, union_all, update
from sqlalchemy.orm import Session, declarative_base

engine = create_engine("postgresql+psycopg2:///sqlalchemy")
SQLAlchemyInstrumentor().instrument(engine=engine, enable_commenter=True, enable_attribute_commenter=True, skip_dep_check=True)
Base = declarative_base()


def model(table):
    columns = {"id": Column(Integer, primary_key=True), "symbol": Column(Text), "amount": Column(Integer)}
    return type(table, (Base,), {"__tablename__": table, **columns})


Order, Quote = model("orders"), model("quotes")
fills = {n: model(f"fills_2026{n:02}") for n in SIZES}
imports = {n: model(f"import_{n * 2654435761 % 2**32:08x}") for n in SIZES}
Base.metadata.create_all(engine)
session = Session(engine)
run = session.execute


def add_all(n, word):
    session.add_all([Order(symbol=word, amount=i) for i in range(n)])
    session.commit()


record(
    by_symbol=lambda n, word: session.query(Order).filter_by(symbol=word).all(),
    quote_by_symbol=lambda n, word: session.query(Quote).filter_by(symbol=word).all(),
    by_ids=lambda n, word: run(select(Order).where(Order.id.in_(range(n)))),
    by_pairs=lambda n, word: run(select(Order).where(tuple_(Order.symbol, Order.amount).in_([(word, i) for i in range(n)]))),
    any_pair=lambda n, word: run(select(Order).where(or_(*[and_(Order.symbol == word, Order.amount == i) for i in range(n)]))),
    all_words=lambda n, word: run(select(Order).where(*[Order.symbol.contains(word + str(i)) for i in range(n)])),
    union=lambda n, word: run(union_all(*[select(Quote.amount).where(Quote.id == i) for i in range(n)])),
    join=lambda n, word: run(select(func.count()).select_from(Order).join(Quote, Quote.symbol == Order.symbol).where(Quote.amount > n)),
    rows=lambda n, word: run(insert(Quote).values([{"symbol": word, "amount": i or None} for i in range(n)])),
    add_all=add_all,
    case=lambda n, word: run(update(Quote.__table__).values(amount=case({i: i * n for i in range(n)}, value=Quote.id))),
    delete=lambda n, word: run(delete(Quote.__table__).where(Quote.amount < -n)),
    monthly=lambda n, word: session.query(fills[n]).filter_by(symbol=word).all(),
    scratch=lambda n, word: session.query(imports[n]).count(),
)
