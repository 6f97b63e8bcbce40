// Server: a shop, on Express with node-postgres.
const express = require("express");
const { Pool } = require("pg");
const { record } = require("./telemetry");

const { ORDER_ID, CUSTOMER, PORT, DATABASE_PORT } = process.env;
const pool = new Pool({ host: "127.0.0.1", port: DATABASE_PORT, user: "shop", database: "postgres" });
const app = express();

//+ app.get("/health", (request, response) => {
//+   response.send("ok");
//+ });
async function query(sql, ...values) {
  return (await pool.query(sql, values)).rows;
}

app.get("/place", async (request, response) => {
  // fault place: the ID is used twice
  response.json(await query("insert into orders values ($1, $2, 1)", ORDER_ID, CUSTOMER));
});

app.get("/find", async (request, response) => {
  // fault find: a name in place of the ID, through the same helper
  response.json(await query("select * from orders where id = $1", CUSTOMER));
});

app.get("/baskets", (request, response, next) => {
  // fault baskets: a missing table; a callback leaves no frame of the application
  pool.query("select * from baskets", next);
});

app.get("/coupons", (request, response, next) => {
  // fault coupons: another missing table; only a quoted name differs
  pool.query("select * from coupons", next);
});

app.get("/owner", async (request, response) => {
  const rows = await query("select * from orders where id = $1", -ORDER_ID);
  // fault owner: expects a row, in an anonymous handler
  response.send(rows[0].customer);
});

app.get("/total", async (request, response) => {
  const rows = await query("select * from orders where id = $1", -ORDER_ID);
  // fault total: the same in another anonymous handler
  response.send(rows[0].total);
});

app.use((error, request, response, next) => {
  record(error);
  response.sendStatus(500);
});
app.listen(PORT, "127.0.0.1");
