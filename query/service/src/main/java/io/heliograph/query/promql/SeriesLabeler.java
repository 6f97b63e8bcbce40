package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.read.Selection;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the kept labels of each selected series, and a hash of all labels that it shows.
 * Confined to one thread.
 *
 * <p>For {@code sum by (namespace)} over a million series in 50 namespaces, the result is a million
 * references to 50 label sets. The hashes still reveal the series that would collide.
 */
final class SeriesLabeler {

  private static final int SERIES_PER_CHECK = 1024;
  private static final int METRIC_BYTES = 512;
  private static final int MAP_ENTRY_BYTES = 40;

  private final Selection selection;
  private final List<MetricMatch> metrics;
  private final LabelRequest request;
  private final SenderLabels senders;
  private final Attributes fromPrometheus;
  private final Attributes fromOtlp;
  private final SeriesNames irregular = new SeriesNames();
  private final Map<Labels, Labels> shared = new HashMap<>();
  private final LabeledSeries result;
  private final Reservation reserved;
  private long labelBytes;

  /** Decodes each list of attributes once, for the metrics of one origin. */
  private final class Attributes {
    final PointLabels decoder;
    PointLabels.@Nullable Decoded[] byNumber = new PointLabels.Decoded[0];

    Attributes(boolean areLabels) {
      decoder = new PointLabels(request, areLabels, SeriesLabeler.this::reserve);
    }

    PointLabels.Decoded of(int position) {
      int number = selection.partNumber(PartKind.ATTRIBUTES, position);
      int count = selection.partCount(PartKind.ATTRIBUTES);
      if (2L * count > selection.size()) {
        // Most lists have a single series, so keeping them would save little.
        return decoder.of(selection.part(PartKind.ATTRIBUTES, number));
      }
      if (byNumber.length == 0) {
        byNumber = new PointLabels.Decoded[count];
      }
      PointLabels.Decoded decoded = byNumber[number];
      if (decoded == null) {
        decoded = decoder.of(selection.part(PartKind.ATTRIBUTES, number));
        byNumber[number] = decoded;
        labelBytes += MAP_ENTRY_BYTES + decoded.kept().sizeBytes();
      }
      return decoded;
    }
  }

  private SeriesLabeler(
      Selection selection, StoreSelector selector, LabelRequest request, SearchBudget memory) {
    this.reserved = new Reservation(memory);
    this.selection = selection;
    this.request = request;
    metrics =
        IntStream.range(0, selection.partCount(PartKind.METRIC))
            .mapToObj(number ->
                selector.match(SeriesParts.metric(selection.part(PartKind.METRIC, number))))
            .toList();
    senders = new SenderLabels(selection, request, this::reserve);
    fromPrometheus = new Attributes(true);
    fromOtlp = new Attributes(false);
    int size = selection.size();
    result =
        new LabeledSeries(
            selection, metrics, request, new Labels[size], new Labels[size], new long[size], 0);
  }

  /**
   * @param memory is charged with the result
   */
  static LabeledSeries label(
      Selection selection, StoreSelector selector, LabelRequest request, SearchBudget memory) {
    memory.reserve(
        (long) LabeledSeries.SERIES_BYTES * selection.size()
            + (long) METRIC_BYTES * selection.partCount(PartKind.METRIC));
    SeriesLabeler labeler = new SeriesLabeler(selection, selector, request, memory);
    List<Attributes> ofMetrics =
        labeler.metrics.stream()
            .map(metric ->
                PrometheusOrigin.of(metric.metric()).isNamed()
                    ? labeler.fromPrometheus
                    : labeler.fromOtlp)
            .toList();
    for (int from = 0; from < selection.size(); from += SERIES_PER_CHECK) {
      labeler.labelRange(from, Math.min(selection.size(), from + SERIES_PER_CHECK), ofMetrics);
      memory.checkTime();
    }
    labeler.reserved.growTo(labeler.labelBytes + labeler.textBytes());
    return labeler.result.withTextBytes(labeler.textBytes());
  }

  private void labelRange(int from, int to, List<Attributes> ofMetrics) {
    for (int position = from; position < to; ) {
      int first = position;
      Attributes attributes = ofMetrics.get(selection.partNumber(PartKind.METRIC, first));
      SenderLabels.Sender sender = senders.of(first);
      Labels common = result.withName(first, sender.kept());
      for (;
          position < to
              && result.haveSame(PartKind.METRIC, first, position)
              && result.haveSameSender(first, position);
          position++) {
        PointLabels.Decoded points = attributes.of(position);
        // Without an instance, the replica's label may name a shard.
        if (points.isRegular()
            && !(points.hasReplica() && sender.target().get("instance").isEmpty())) {
          set(position, common.with(points.kept()), sender.target(), sender.hash() + points.hash());
        } else {
          labelIrregular(position);
        }
      }
    }
  }

  private void labelIrregular(int position) {
    SeriesNaming naming = irregular.of(selection.get(position));
    Labels shown = naming.shown();
    Labels kept = request.addTo(shown, naming).where(request.kept()::contains);
    set(
        position,
        result.withName(position, kept),
        shared(ResourceNaming.target(shown)),
        LabelHash.of(shown));
  }

  private void set(int position, Labels labels, Labels target, long hash) {
    boolean areAllKept = request.kept().isWithout() && request.kept().names().isEmpty();
    labelBytes += areAllKept ? labels.sizeBytes() : 0;
    result.labels()[position] = areAllKept ? labels : shared(labels);
    result.targets()[position] = target;
    result.hashes()[position] = hash;
    reserve();
  }

  private void reserve() {
    reserved.growRoughlyTo(labelBytes + textBytes());
  }

  private Labels shared(Labels labels) {
    Labels known = shared.putIfAbsent(labels, labels);
    labelBytes += known == null ? MAP_ENTRY_BYTES + labels.sizeBytes() : 0;
    return known == null ? labels : known;
  }

  private long textBytes() {
    return senders.sizeBytes()
        + fromPrometheus.decoder.sizeBytes()
        + fromOtlp.decoder.sizeBytes()
        + irregular.sizeBytes();
  }
}
