// Runs call sites under the OpenTelemetry SDK, and prints their database spans as JSON lines.
const { InMemorySpanExporter, NodeTracerProvider, SimpleSpanProcessor } = require("@opentelemetry/sdk-trace-node");

const SIZES = [1, 2, 3, 7];
const WORDS = { 1: "AAPL", 2: "o'brien", 3: 'say "hi" -- now', 7: "größe\\7" };
const TRANSACTION = /^(BEGIN|START TRANSACTION|COMMIT)/;

const exporter = new InMemorySpanExporter();
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
provider.register();

function isStatement({ attributes }) {
  const text = attributes["db.query.text"] ?? attributes["db.statement"];
  return text !== undefined && !TRANSACTION.test(text);
}

/** Calls each site with each size and its word. A site's second statement is a site of its own. */
async function record(sites) {
  for (const [site, call] of Object.entries(sites)) {
    for (const size of SIZES) {
      await provider.forceFlush();
      exporter.reset();
      await call(size, WORDS[size]);
      await provider.forceFlush();
      const spans = exporter.getFinishedSpans().filter(isStatement);
      if (spans.length === 0) throw new Error(`${site} made no call`);
      spans.forEach((span, index) => {
        const kept = Object.entries(span.attributes).filter(([key]) => key.startsWith("db.") && key !== "db.connection_string");
        console.log(JSON.stringify({ site: `${site}.${index}`, name: span.name, attributes: Object.fromEntries(kept) }));
      });
    }
  }
}

const times = (count, item) => Array.from({ length: count }, (_, index) => item(index));

module.exports = { SIZES, record, times };
