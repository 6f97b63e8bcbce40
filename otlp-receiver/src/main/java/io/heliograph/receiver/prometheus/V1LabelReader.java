package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.prometheus.RemoteWriteTag.Labels;
import io.heliograph.receiver.prometheus.RemoteWriteTag.WriteRequest;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;

/**
 * Reads the labels and metadata of remote write 1.0. Labels are inside the series; metadata is sent
 * separately, usually in its own requests.
 *
 * <p>Confined to one thread.
 */
final class V1LabelReader implements SeriesLabelReader {

  private final MetricFamilies families;
  private final String tenant;
  private final WireCursor cursor = new WireCursor();
  private final WireCursor labelCursor = new WireCursor();

  /** The metric that was looked up last, which the next series usually belongs to as well. */
  private final Slice latestName = new Slice();

  private MetricMetadata latest = MetricMetadata.UNKNOWN;

  V1LabelReader(MetricFamilies families, String tenant) {
    this.families = families;
    this.tenant = tenant;
  }

  @Override
  public void readShared(WireCursor field) {
    if (field.tag() != WriteRequest.METADATA || field.length() > ItemSize.BYTES_MAX) {
      return;
    }
    long type = 0;
    Slice name = new Slice();
    Slice help = new Slice();
    Slice unit = new Slice();
    cursor.reset(field.array(), field.offset(), field.length());
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case RemoteWriteTag.MetricMetadata.TYPE -> type = cursor.varint();
        case RemoteWriteTag.MetricMetadata.METRIC_FAMILY_NAME -> name.wrap(cursor);
        case RemoteWriteTag.MetricMetadata.HELP -> help.wrap(cursor);
        case RemoteWriteTag.MetricMetadata.UNIT -> unit.wrap(cursor);
        default -> {}
      }
    }
    families.describe(
        tenant, name.utf8(), new MetricMetadata(PrometheusType.of(type), help.utf8(), unit.utf8()));
  }

  @Override
  public boolean readFastPath(Slice series, FastPathSeries into) throws DefectException {
    return into.read(series);
  }

  @Override
  public void readLabels(Slice owner, LabelSet into) throws DefectException {
    cursor.reset(owner);
    while (cursor.nextField()) {
      if (cursor.tag() == Labels.LABELS_1) {
        readLabel(into.add());
      }
    }
  }

  private void readLabel(PushLabel label) {
    label.name().clear();
    label.value().clear();
    labelCursor.reset(cursor.array(), cursor.offset(), cursor.length());
    while (labelCursor.nextField()) {
      switch (labelCursor.tag()) {
        case RemoteWriteTag.Label.NAME -> label.name().wrap(labelCursor);
        case RemoteWriteTag.Label.VALUE -> label.value().wrap(labelCursor);
        default -> {}
      }
    }
  }

  @Override
  public MetricMetadata metadata(Slice series, Slice metricName) {
    if (!latestName.contentEquals(metricName)) {
      latestName.wrap(metricName);
      latest = families.metadata(tenant, metricName.utf8());
    }
    return latest;
  }
}
