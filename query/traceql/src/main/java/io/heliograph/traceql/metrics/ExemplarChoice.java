package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.Bytes;
import io.heliograph.traceql.table.SpanTable;
import io.heliograph.traceql.table.TableView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses spans of a series as exemplars, spread over its steps. Which they are depends on the
 * spans alone, not on the order in which they come. Confined to one thread.
 */
final class ExemplarChoice {

  private static final int OBJECT_BYTES = 160;
  private static final long MIX = 0x9E3779B97F4A7C15L;

  /** A span with a number that looks random; the least one is chosen. */
  record Candidate(long hash, Exemplar exemplar) {
    static final Comparator<Candidate> ORDER =
        Comparator.comparingLong(Candidate::hash)
            .thenComparing(candidate -> candidate.exemplar.traceId())
            .thenComparingLong(candidate -> candidate.exemplar.spanId())
            .thenComparingDouble(candidate -> candidate.exemplar.value());
  }

  /** Where the exemplars of each step are. */
  private final Places places;

  private final List<Candidate> chosen;

  /** The hash of each place's candidate; the greatest number if there is none. */
  private final long[] hashes;

  ExemplarChoice(Places places, Memory memory) {
    memory.take((long) places.count() * OBJECT_BYTES);
    this.places = places;
    this.hashes = new long[places.count()];
    this.chosen = new ArrayList<>(hashes.length);
    for (int place = 0; place < hashes.length; place++) {
      hashes[place] = Long.MAX_VALUE;
      chosen.add(new Candidate(Long.MAX_VALUE, new Exemplar(Bytes.EMPTY, 0, 0, 0)));
    }
  }

  /** Looks at a span of a step. */
  void offer(TableView table, int row, int step, double value) {
    if (hashes.length == 0) {
      return;
    }
    long start = table.spans().starts().at(row);
    long hash = (start * MIX) >>> 1;
    int place = places.ofSteps()[step];
    if (hash <= hashes[place]) {
      SpanTable spans = table.spans();
      Bytes traceId = spans.traceId(table.traces()[row]);
      offer(place, new Candidate(hash, new Exemplar(traceId, spans.spanId(row), value, start)));
    }
  }

  private void offer(int place, Candidate candidate) {
    if (Candidate.ORDER.compare(candidate, chosen.get(place)) < 0) {
      chosen.set(place, candidate);
      hashes[place] = candidate.hash;
    }
  }

  void merge(ExemplarChoice other) {
    for (int place = 0; place < hashes.length; place++) {
      offer(place, other.chosen.get(place));
    }
  }

  /** The chosen candidates, by time. */
  List<Candidate> chosen() {
    return chosen.stream().filter(candidate -> candidate.hash != Long.MAX_VALUE).toList();
  }

  /**
   * Places for exemplars, spread over the steps of a series. Immutable.
   *
   * @param ofSteps the place of each step; without meaning if there is none
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Places(int count, int[] ofSteps) {

    /**
     * @param most how many exemplars a series may have
     */
    static Places of(int most, Steps steps) {
      int count = Math.min(most, steps.count());
      int[] ofSteps = new int[steps.count()];
      Arrays.setAll(ofSteps, step -> (int) ((long) step * count / steps.count()));
      return new Places(count, ofSteps);
    }
  }
}
