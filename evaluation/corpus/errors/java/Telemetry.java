package telemetry;

import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.StringJoiner;

/** Records an exception with the SDK, and prints the attributes of the event. */
public final class Telemetry {
  public static void record(Throwable error) {
    var exporter = InMemorySpanExporter.create();
    var provider = SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exporter)).build();
    provider.get("corpus").spanBuilder("request").startSpan().recordException(error).end();
    var line = new StringJoiner(",", "{", "}");
    exporter.getFinishedSpanItems().get(0).getEvents().get(0).getAttributes()
        .forEach((key, value) -> line.add(quote(key.getKey()) + ":" + quote(value.toString())));
    System.out.println(line);
  }

  private static String quote(String text) {
    var quoted = new StringBuilder("\"");
    text.chars().forEach(c -> quoted.append("\\u%04x".formatted(c)));
    return quoted + "\"";
  }
}
