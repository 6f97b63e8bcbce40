// Records an exception with the SDK, and prints the attributes of the event.
const { BasicTracerProvider } = require("@opentelemetry/sdk-trace-base");

const tracer = new BasicTracerProvider().getTracer("corpus");

exports.record = (error) => {
  const span = tracer.startSpan("request");
  span.recordException(error);
  console.log(JSON.stringify(span.events[0].attributes));
};
