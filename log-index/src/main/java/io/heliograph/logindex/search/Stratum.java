package io.heliograph.logindex.search;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageSampler;
import io.heliograph.storage.search.ScannedPage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The records of some severities, which are sampled independently of the others. Workers may call
 * {@link #openCluster} and {@link #count}. Only the searching thread calls the other methods,
 * between rounds.
 */
final class Stratum {

  /** Counting a row costs about this many times as much as decoding it. */
  private static final int DECODED_PER_COUNTED = 4;

  /**
   * A page covers only seconds, so a cluster needs several to show how its services change. Each
   * gets at least its share of {@link #SHARED_PAGES}, within these bounds.
   */
  private static final int SMALL_CLUSTER_PAGES = 2;

  private static final int LARGE_CLUSTER_PAGES = 6;
  private static final long SHARED_PAGES = 40;

  /** The pages of one {@linkplain PageSampler#clusterOf cluster}, which have their own weight. */
  static final class Cluster {
    private final Map<PageKey, PageSummary> candidates = new HashMap<>();
    private final List<PageSummary> sample = new ArrayList<>();
    private volatile boolean isOpen = true;

    /** Empty if all pages were read, or if the query ended before the sample was large enough. */
    Optional<SampleWeight> weight() {
      return isOpen || sample.size() == candidates.size()
          ? Optional.empty()
          : Optional.of(new SampleWeight(List.copyOf(candidates.values()), sample));
    }
  }

  private final Map<Integer, Cluster> clusters = new TreeMap<>();
  private final int pageCount;
  private final long workMax;
  private final AtomicLong work = new AtomicLong();
  private final AtomicLong records = new AtomicLong();

  /**
   * @param pages the pages that may contain records of the stratum
   * @param workMax the work, in counted records, after which the sample is large enough
   */
  Stratum(List<ScannedPage> pages, long workMax) {
    for (ScannedPage page : pages) {
      clusters
          .computeIfAbsent(PageSampler.clusterOf(page.summary()), _ -> new Cluster())
          .candidates
          .put(page.key(), page.summary());
    }
    this.pageCount = pages.size();
    this.workMax = workMax;
  }

  Collection<Cluster> clusters() {
    return clusters.values();
  }

  /** The cluster of a page, if its records are still counted. */
  Optional<Cluster> openCluster(PageSummary page) {
    return Optional.ofNullable(clusters.get(PageSampler.clusterOf(page)))
        .filter(cluster -> cluster.isOpen);
  }

  /** Makes a page part of the sample if the stratum needs it, and returns whether it does. */
  boolean take(ScannedPage page) {
    Optional<Cluster> cluster =
        openCluster(page.summary()).filter(open -> open.candidates.containsKey(page.key()));
    cluster.ifPresent(open -> open.sample.add(page.summary()));
    return cluster.isPresent();
  }

  /** Records the work done on a page. Pages without matches are not counted. */
  void count(int matches, int pageRows) {
    records.addAndGet(matches);
    work.addAndGet(matches + pageRows / DECODED_PER_COUNTED);
  }

  /** Closes the clusters whose samples are large enough. */
  void endRound() {
    for (Cluster cluster : clusters()) {
      int pagesMin =
          Math.clamp(
              SHARED_PAGES * cluster.candidates.size() / pageCount,
              SMALL_CLUSTER_PAGES,
              LARGE_CLUSTER_PAGES);
      cluster.isOpen = work.get() < workMax || cluster.sample.size() < pagesMin;
    }
  }

  long records() {
    return records.get();
  }
}
