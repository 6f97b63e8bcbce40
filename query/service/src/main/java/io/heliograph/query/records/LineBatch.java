package io.heliograph.query.records;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.logql.pipeline.LabelsCodec;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.shard.codec.WarningCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Lines of one shard, in the order of its scan. The encoding has each stream's labels once.
 *
 * @param entries the results of a whole pipeline
 * @param stored lines that the receiver runs the pipeline on; each owns its whole array
 * @param warnings about missing data, for all batches so far
 */
record LineBatch(List<LogqlEntry> entries, List<LogLine> stored, List<Warning> warnings) {

  void writeTo(ByteOutput out) {
    Map<Labels, Integer> streams = new HashMap<>();
    out.varint(entries.size());
    for (LogqlEntry entry : entries) {
      out.u64(entry.unixNanos());
      out.string(entry.line());
      writeStream(entry.stream(), streams, out);
      LabelsCodec.write(entry.metadata(), out);
      out.varint(entry.parsed().size());
      entry
          .parsed()
          .forEach((name, value) -> {
            out.string(name);
            out.string(value);
          });
    }
    out.varint(stored.size());
    for (LogLine line : stored) {
      out.u64(line.unixNanos());
      out.byteString(line.text());
      writeStream(line.stream(), streams, out);
      LabelsCodec.write(line.metadata(), out);
    }
    out.varint(warnings.size());
    warnings.forEach(warning -> WarningCodec.write(warning, out));
  }

  /** Writes the stream's number, followed by its labels if the number is new. */
  private static void writeStream(Labels stream, Map<Labels, Integer> known, ByteOutput out) {
    Integer number = known.putIfAbsent(stream, known.size());
    out.varint(number == null ? known.size() - 1 : number);
    if (number == null) {
      LabelsCodec.write(stream, out);
    }
  }

  static LineBatch readFrom(ByteInput in) {
    List<Labels> streams = new ArrayList<>();
    return new LineBatch(
        list(
            in,
            () ->
                new LogqlEntry(
                    in.u64(),
                    in.string(),
                    readStream(streams, in),
                    LabelsCodec.read(in),
                    readParsed(in))),
        list(
            in,
            () ->
                new LogLine(
                    in.u64(), in.byteString(), readStream(streams, in), LabelsCodec.read(in))),
        list(in, () -> WarningCodec.read(in)));
  }

  private static <T> List<T> list(ByteInput in, Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      list.add(element.get());
    }
    return list;
  }

  private static Labels readStream(List<Labels> known, ByteInput in) {
    int number = in.size("stream number", known.size());
    if (number == known.size()) {
      known.add(LabelsCodec.read(in));
    }
    return known.get(number);
  }

  private static Map<String, String> readParsed(ByteInput in) {
    Map<String, String> parsed = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      parsed.put(in.string(), in.string());
    }
    return parsed;
  }
}
