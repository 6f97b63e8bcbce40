package io.heliograph.logql.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.promql.series.Labels;
import java.util.Map;

/** A line as it is stored. */
record PlainLine(
    long unixNanos, String text, Map<String, String> stream, Map<String, String> metadata) {

  /** The same for the engine, in the middle of other bytes. */
  LogLine stored() {
    byte[] line = text.getBytes(UTF_8);
    byte[] utf8 = ("\"x\":9" + text + "9, \"y\"").getBytes(UTF_8);
    return new LogLine(unixNanos, utf8, 5, line.length, Labels.of(stream), Labels.of(metadata));
  }
}
