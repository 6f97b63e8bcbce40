// ioredis. Each command of a pipeline has its own span, so there is no site for pipelines.
const { record, times } = require("./recorder");
new (require("@opentelemetry/instrumentation-ioredis").IORedisInstrumentation)({ requireParentSpan: false });
const redis = new (require("ioredis"))(Number(process.env.REDIS_PORT), "127.0.0.1");

(async () => {
  await redis.ping();
  await record({
    quote: (n) => redis.get(`quote:${n}`),
    session: (n) => redis.get(`session:${n}:user`),
    store: (n, word) => redis.set(`quote:${n}`, word, "EX", n),
    quotes: (n) => redis.mget(times(n, (i) => `quote:${i}`)),
    cart: (n, word) => redis.hset(`cart:${n}`, Object.fromEntries(times(n, (i) => [`sku${i}`, word]))),
    push: (n, word) => redis.rpush("jobs", ...times(n, () => word)),
    rank: (n, word) => redis.zadd("volume", ...times(n, (i) => [i, word + i]).flat()),
    delete: (n) => redis.del(times(n, (i) => `cart:${i}`)),
    script: (n) => redis.eval("return #KEYS", n, ...times(n, (i) => `lock:${i}`)),
  });
  redis.disconnect();
})();
