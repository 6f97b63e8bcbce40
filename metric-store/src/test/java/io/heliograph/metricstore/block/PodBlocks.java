package io.heliograph.metricstore.block;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes blocks in which each pod has two metrics. */
final class PodBlocks {

  private PodBlocks() {}

  static BlockReader sealed(int pods, PageCache cache) {
    Path path = FaultFileSystem.create().path("/block");
    try (BlockWriter writer = BlockWriter.create(path, BlockKind.SEALED, 1)) {
      for (int row = 0; row < 2 * pods; row++) {
        // The odd ordinals are unused, as after a deletion.
        writer.add(0, new int[] {row / pods, 0, 0, 2 * (row % pods)}, points(row));
      }
      writer.finishSealed((kind, ordinal) ->
          switch (kind) {
            case METRIC ->
                Metric.newBuilder()
                    .setName("m" + ordinal)
                    .setGauge(Gauge.getDefaultInstance())
                    .build()
                    .toByteArray();
            case RESOURCE, SCOPE -> new byte[0];
            case ATTRIBUTES -> attributes(ordinal / 2);
          });
    }
    return BlockReader.open(path, cache);
  }

  /** One point, whose time is the argument plus 1. */
  static SeriesPoints points(int row) {
    SeriesPoints.Builder points = new SeriesPoints.Builder(PointShape.NUMBER, 1);
    points.point(row + 1L, 0, 0);
    return points.build();
  }

  static byte[] attributes(int pod) {
    return KeyValueList.newBuilder()
        .addValues(text("cluster", "production"))
        .addValues(text("pod", "checkout-" + (1_000_000 + pod)))
        .addValues(text("zone", "z" + pod / 3 % 7))
        .build()
        .toByteArray();
  }

  private static KeyValue text(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  static List<byte[]> terms(PartKind kind, byte[] part) {
    List<byte[]> terms = new ArrayList<>();
    new TermExtractor()
        .extract(kind, part, (term, length) -> terms.add(Arrays.copyOf(term, length)));
    return terms;
  }
}
