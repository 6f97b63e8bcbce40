package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.read.Selection;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.storage.table.LongMap;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels that the series of a selection get from their resource and scope. It decodes only the
 * resource attributes that name the target or that the query requests. Confined to one thread.
 */
final class SenderLabels {

  private static final int SENDER_BYTES = 200;

  private static final SeriesNaming.PointNaming NO_ATTRIBUTES =
      new SeriesNaming.PointNaming(AttributeNaming.of(List.of()), Labels.EMPTY, false);

  /**
   * The labels of one resource and scope.
   *
   * @param target job and instance
   * @param hash the {@link LabelHash} of the target
   */
  record Sender(Labels kept, Labels target, long hash) {}

  private final Selection selection;
  private final LabelRequest request;
  private final TermExtractor parts = new TermExtractor();
  private final DecodedStrings<Boolean> isNeeded;
  private final Map<Integer, Map<String, String>> scopes = new HashMap<>();
  private final LongMap numbers = new LongMap(8);
  private final List<Sender> senders = new ArrayList<>();
  private long sizeBytes;

  SenderLabels(Selection selection, LabelRequest request, Runnable onGrowth) {
    this.selection = selection;
    this.request = request;
    this.isNeeded =
        new DecodedStrings<>(
            key ->
                ResourceNaming.IDENTIFYING.contains(key)
                    || request.requested().contains(key)
                    || request.requested().contains(AttributeNaming.label(key)),
            onGrowth);
  }

  /** The sender of the series at a position. */
  Sender of(int position) {
    int resource = selection.partNumber(PartKind.RESOURCE, position);
    int scope = selection.partNumber(PartKind.SCOPE, position);
    int known = numbers.putIfAbsent((long) scope << Integer.SIZE | resource, senders.size());
    if (known != LongMap.ABSENT) {
      return senders.get(known);
    }
    SeriesParts series = selection.get(position).parts();
    SeriesNaming naming =
        new SeriesNaming(
            resource(series.resource()),
            scopes.computeIfAbsent(
                scope,
                _ -> AttributeNaming.ofScope(series.scopeMessage(), series.scopeSchemaUrl())),
            NO_ATTRIBUTES);
    Labels target = naming.shown();
    senders.add(
        new Sender(
            request.addTo(target, naming).where(request.kept()::contains),
            target,
            LabelHash.of(target)));
    sizeBytes += SENDER_BYTES;
    return senders.getLast();
  }

  private ResourceNaming resource(byte[] part) {
    AttributesView attributes = parts.attributes(PartKind.RESOURCE, part);
    Map<String, String> needed = new TreeMap<>();
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      if (isNeeded.of(attribute.key())) {
        var _ =
            StoredOtlp.read(
                KeyValue.parser(),
                attribute.message().toByteArray(),
                one -> needed.put(one.getKey(), AttributeNaming.text(one.getValue())));
        sizeBytes += 2L * attribute.message().length();
      }
    }
    return ResourceNaming.of(new AttributeNaming(needed, AttributeNaming.labels(needed)));
  }

  /** The approximate memory of the labels so far. */
  long sizeBytes() {
    return sizeBytes + isNeeded.sizeBytes();
  }
}
