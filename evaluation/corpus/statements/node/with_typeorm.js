// TypeORM on PostgreSQL.
const { SIZES, record, times } = require("./recorder");
new (require("@opentelemetry/instrumentation-pg").PgInstrumentation)();
const { Between, DataSource, EntitySchema, In, Like } = require("typeorm");

const entity = (name, tableName, relations) =>
  new EntitySchema({
    name,
    tableName,
    relations,
    columns: { id: { type: "int", primary: true, generated: true }, symbol: { type: "text" }, amount: { type: "int", nullable: true } },
  });
const database = new DataSource({
  type: "postgres",
  database: "typeorm",
  synchronize: true,
  entities: [
    entity("Order", "orders"),
    entity("Quote", "quotes", { order: { type: "many-to-one", target: "Order" } }),
    ...SIZES.map((n) => entity(`Fill20260${n}`, `fills_20260${n}`)),
  ],
});

(async () => {
  await database.initialize();
  const [orders, quotes] = [database.getRepository("Order"), database.getRepository("Quote")];
  await record({
    by_id: (n) => orders.findOneBy({ id: n }),
    by_symbol: (n, word) => orders.findBy({ symbol: word }),
    by_ids: (n) => orders.findBy({ id: In(times(n, (i) => i)) }),
    any_prefix: (n, word) => orders.findBy(times(n, (i) => ({ symbol: Like(`${word}${i}%`) }))),
    any_pair: (n, word) => orders.findBy(times(n, (i) => ({ symbol: word, amount: i }))),
    page: (n) => orders.find({ order: { id: "DESC" }, skip: n, take: 10 * n }),
    count: (n) => orders.countBy({ amount: Between(-n, n) }),
    insert: (n, word) => quotes.insert(times(n, (i) => ({ symbol: word, amount: i % 2 ? undefined : i }))),
    save: (n, word) => orders.save(times(n, (i) => ({ symbol: word, amount: i }))),
    with_order: (n) => quotes.find({ relations: { order: true }, take: n }),
    update: (n, word) => orders.update(times(n, (i) => i + 1), { symbol: word }),
    increment: (n) => orders.increment({ id: n }, "amount", n),
    delete: (n) => quotes.delete(times(n, (i) => 100 + i)),
    monthly: (n, word) => database.getRepository(`Fill20260${n}`).findBy({ symbol: word }),
    savepoint: () => database.transaction((outer) => outer.transaction(async () => {})),
  });
  await database.destroy();
})();
