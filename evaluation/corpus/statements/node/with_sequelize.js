// Sequelize on PostgreSQL. It writes most values into the statement.
const { SIZES, record, times } = require("./recorder");
new (require("@opentelemetry/instrumentation-pg").PgInstrumentation)();
const { DataTypes, Op, Sequelize } = require("sequelize");

const { PGHOST, PGPORT, PGUSER } = process.env;
const database = new Sequelize(`postgres://${PGUSER}@${PGHOST}:${PGPORT}/sequelize`, { logging: false });
const model = (name) =>
  database.define(name, { symbol: DataTypes.TEXT, amount: DataTypes.INTEGER, open: DataTypes.BOOLEAN }, { freezeTableName: true });
const [Order, Quote] = [model("orders"), model("quotes")];
Order.hasMany(Quote);
const fills = Object.fromEntries(SIZES.map((n) => [n, model(`fills_2026_0${n}`)]));

(async () => {
  await database.sync();
  await record({
    by_id: (n) => Order.findByPk(n),
    by_symbol: (n, word) => Order.findAll({ where: { symbol: word, open: n > 2 } }),
    by_ids: (n) => Order.findAll({ where: { id: times(n, (i) => i - 1) } }),
    any_pair: (n, word) => Order.findAll({ where: { [Op.or]: times(n, (i) => ({ symbol: word, amount: i })) } }),
    since: (n) => Order.count({ where: { createdAt: { [Op.gt]: new Date(2026, n) } } }),
    with_quotes: (n) => Order.findAll({ include: Quote, limit: n + 1, offset: n }),
    create: (n, word) => Order.create({ symbol: word, amount: n }),
    bulk_create: (n, word) => Quote.bulkCreate(times(n, (i) => ({ id: i % 2 ? 100 * n + i : undefined, symbol: word, amount: i || null }))),
    upsert: (n, word) => Order.upsert({ id: n, symbol: word }),
    update: (n, word) => Order.update({ symbol: word }, { where: { id: times(n, (i) => i) } }),
    destroy: (n) => Order.destroy({ where: { amount: { [Op.lt]: -n } } }),
    monthly: (n, word) => fills[n].findAll({ where: { symbol: word } }),
    savepoint: () => database.transaction((transaction) => database.transaction({ transaction }, async () => {})),
  });
  await database.close();
})();
