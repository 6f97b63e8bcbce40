// Knex on PostgreSQL.
const { SIZES, record, times } = require("./recorder");
new (require("@opentelemetry/instrumentation-knex").KnexInstrumentation)();
const knex = require("knex")({ client: "pg", connection: { database: "knex" } });

const each = (n, query, add) => times(n, (i) => i).reduce(add, query);
const figures = times(104, (i) => `figure_${String.fromCharCode(97 + i / 26, 97 + (i % 26))}`);

(async () => {
  for (const name of ["orders", "quotes", ...SIZES.flatMap((n) => [`fills_2026_0${n}`, `accounts_${n}`])]) {
    await knex.schema.createTable(name, (table) => {
      table.increments();
      table.text("symbol");
      ["amount", "leg_1", "leg_2", ...figures].forEach((column) => table.integer(column));
    });
  }
  await record({
    by_symbol: (n, word) => knex("orders").where({ symbol: word }).first(),
    quote_by_symbol: (n, word) => knex("quotes").where({ symbol: word }).first(),
    by_first_leg: (n) => knex("orders").where({ leg_1: n }),
    by_second_leg: (n) => knex("orders").where({ leg_2: n }),
    by_ids: (n) => knex("orders").whereIn("id", times(n, (i) => i)),
    by_pairs: (n, word) => knex("orders").whereIn(["symbol", "amount"], times(n, (i) => [word, i])),
    any_prefix: (n, word) => each(n, knex("orders"), (query, i) => query.orWhereLike("symbol", `${word}${i}%`)),
    any_pair: (n, word) => each(n, knex("orders"), (query, i) => query.orWhere({ symbol: word, amount: i })),
    no_amount: (n) => each(n, knex("orders"), (query, i) => query.whereNot("amount", i)),
    union: (n) => knex.unionAll(times(n, (i) => knex("quotes").select("amount").where({ id: i }))),
    join: (n) => knex("orders").join("quotes", "quotes.symbol", "orders.symbol").count().where("quotes.amount", ">", n),
    rows: (n, word) => knex("quotes").insert(times(n, (i) => ({ symbol: word, amount: i % 2 ? undefined : i }))),
    upsert: (n, word) => knex("orders").insert(times(n, (i) => ({ id: i, symbol: word }))).onConflict("id").merge(),
    increment: (n) => knex("orders").where({ id: n }).increment("amount", n),
    wide_by_id: (n) => knex("orders").select(figures.map((name) => `orders.${name}`)).where({ id: n }),
    wide_by_amount: (n) => knex("orders").select(figures.map((name) => `orders.${name}`)).where({ amount: n }),
    monthly: (n, word) => knex(`fills_2026_0${n}`).where({ symbol: word }),
    sharded: (n, word) => knex(`accounts_${n}`).where({ symbol: word }),
  });
  await knex.destroy();
})();
