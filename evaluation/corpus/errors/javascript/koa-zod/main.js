// Server: accounts, on Koa with Zod and ioredis.
const { readFile } = require("node:fs/promises");
const Redis = require("ioredis");
const Koa = require("koa");
const { z } = require("zod");
const { record } = require("./telemetry");

const { ORDER_ID, CUSTOMER, PORT, CLOSED_PORT } = process.env;
const Account = z.object({ email: z.string().email(), limit: z.number() });

function check(condition, message) {
  if (!condition) throw new Error(message);
}

const routes = {
  //+ health(context) {
  //+   context.body = "ok";
  //+ },
  signup() {
    // fault signup: a name in place of the address
    Account.parse({ email: CUSTOMER, limit: 1 });
  },
  raise() {
    // fault raise: the limit is a string
    Account.parse({ email: "desk@example.com", limit: ORDER_ID });
  },
  async session() {
    // fault session: a wrong port
    const redis = new Redis({ host: "127.0.0.1", port: CLOSED_PORT, retryStrategy: null });
    await redis.on("error", () => {}).get(`session:${CUSTOMER}`);
  },
  async avatar() {
    // fault avatar: a missing file
    await readFile(`${__dirname}/avatars/${CUSTOMER}.png`);
  },
  close(context) {
    const account = { open: true, balance: ORDER_ID };
    const forced = context.path === "/force";
    // fault close: an inverted condition
    check(forced || !account.open, `account of ${CUSTOMER} is already closed`);
    // fault force: a second check in the same function; only the message differs
    check(account.balance === 0, `balance ${account.balance} must be paid first`);
  },
  force: (context) => routes.close(context),
};

const app = new Koa();
app.use(async (context) => routes[context.path.slice(1)](context));
app.on("error", record);
app.listen(PORT, "127.0.0.1");
