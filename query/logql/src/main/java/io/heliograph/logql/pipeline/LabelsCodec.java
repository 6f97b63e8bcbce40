package io.heliograph.logql.pipeline;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.promql.series.Labels;
import java.util.HashMap;
import java.util.Map;

/** Encodes labels for another server: their number, then each name and value. */
public final class LabelsCodec {

  private LabelsCodec() {}

  public static void write(Labels labels, ByteOutput out) {
    out.varint(labels.size());
    labels.forEach((name, value) -> {
      out.string(name);
      out.string(value);
    });
  }

  /** Decodes the output of {@link #write}. */
  public static Labels read(ByteInput in) {
    Map<String, String> labels = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      labels.put(in.string(), in.string());
    }
    return Labels.of(labels);
  }
}
