package io.heliograph.logindex.search;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The records of some severities, which are sampled independently of the others. Workers may call
 * {@link #isOpen} and {@link #count}. Only the searching thread calls the other methods, between
 * rounds.
 */
final class Stratum {

  /** Counting a row costs about this many times as much as decoding it. */
  private static final int DECODED_PER_COUNTED = 4;

  private final Map<PageKey, PageSummary> candidates = new HashMap<>();
  private final List<PageSummary> sample = new ArrayList<>();
  private final long workMax;
  private final AtomicLong work = new AtomicLong();
  private final AtomicLong records = new AtomicLong();
  private volatile boolean isOpen = true;

  /**
   * @param pages the pages that may contain records of the stratum
   * @param workMax the work, in counted records, after which the sample is large enough
   */
  Stratum(List<ScannedPage> pages, long workMax) {
    pages.forEach(page -> candidates.put(page.key(), page.summary()));
    this.workMax = workMax;
  }

  /** Whether its records are still counted. */
  boolean isOpen() {
    return isOpen;
  }

  /** Makes a page part of the sample if the stratum needs it, and returns whether it does. */
  boolean take(ScannedPage page) {
    return isOpen && candidates.containsKey(page.key()) && sample.add(page.summary());
  }

  /** Records the work done on a page. Pages without matches are not counted. */
  void count(int matches, int pageRows) {
    records.addAndGet(matches);
    work.addAndGet(matches + pageRows / DECODED_PER_COUNTED);
  }

  /** Closes the stratum if its sample is large enough. */
  void endRound() {
    isOpen = work.get() < workMax;
  }

  long records() {
    return records.get();
  }

  /** Empty if all pages were read, or if the query ended before the sample was large enough. */
  Optional<SampleWeight> weight() {
    return isOpen || sample.size() == candidates.size()
        ? Optional.empty()
        : Optional.of(new SampleWeight(List.copyOf(candidates.values()), sample));
  }
}
