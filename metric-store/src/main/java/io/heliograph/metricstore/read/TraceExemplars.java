package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.storage.filter.Filter;
import io.heliograph.wire.OtlpId;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the exemplars of a trace, regardless of time. It looks up exemplars by trace ID and then
 * their series, so no other series is examined. Confined to the query thread.
 */
public final class TraceExemplars {

  /** Receives exemplars. */
  @FunctionalInterface
  public interface Sink {
    void exemplar(SelectedSeries series, StoredExemplar exemplar);
  }

  private final ReadSession session;
  private final long traceHigh;
  private final long traceLow;

  /**
   * @param traceId 16 bytes
   */
  public TraceExemplars(ReadSession session, OtlpBytes traceId) {
    this.session = session;
    Slice id = new Slice().wrap(traceId.array(), 0, traceId.length());
    traceHigh = OtlpId.traceIdHigh(id);
    traceLow = OtlpId.traceIdLow(id);
  }

  /** Visits the exemplars whose series match the filter. */
  public void forEach(Filter filter, Sink sink) {
    session.forEachSource(source -> {
      List<StoredExemplar> found = new ArrayList<>();
      source.exemplarsOfTrace(traceHigh, traceLow, found::add);
      Map<Integer, SelectedSeries> matching =
          found.isEmpty() ? Map.of() : matching(source, filter, found);
      for (StoredExemplar exemplar : found) {
        SelectedSeries series = matching.get(exemplar.series());
        if (series != null) {
          sink.exemplar(series, exemplar);
        }
      }
    });
  }

  /** The exemplars' series that match the filter, by series number. */
  private Map<Integer, SelectedSeries> matching(
      ReadSource source, Filter filter, List<StoredExemplar> exemplars) {
    Map<Integer, SelectedSeries> matching = new HashMap<>();
    source.withIndex(index -> {
      SeriesFilter test = SeriesFilter.of(filter, index);
      for (StoredExemplar exemplar : exemplars) {
        int series = exemplar.series();
        if (index.isDefined(series) && test.matches(series)) {
          matching.computeIfAbsent(
              series,
              number ->
                  SelectionBuilder.ofSource(
                          source, new int[] {number}, session.budget(), session.budget())
                      .getFirst());
        }
      }
    });
    return matching;
  }
}
