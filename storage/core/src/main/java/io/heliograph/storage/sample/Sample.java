package io.heliograph.storage.sample;

import com.google.common.collect.MapMaker;
import com.google.common.math.LongMath;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.search.SampledPages;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One query's sample of a time range: the pages of some stored runs, and all pages that no run
 * covers. In expectation, each row of the range has a total weight of 1. Thread-safe once opened.
 */
public final class Sample implements AutoCloseable {

  /** The rows that a query needs together. */
  public enum Unit {
    /** Each row counts on its own. */
    ROWS,

    /** The sample shows only traces that it has whole; see {@link WholeUnits}. */
    TRACES
  }

  /** Fragments that are further from the range are not looked for. */
  private static final long TRACE_MARGIN_NANOS = Duration.ofMinutes(10).toNanos();

  private final SearchSnapshot all;
  private final TimeRange range;
  private final Unit unit;
  private final SearchBudget budget;
  private final List<OpenRun> opened = new ArrayList<>();
  private final List<StoredPage> pages = new ArrayList<>();

  /** By the identity of the reader. */
  private final Map<PageReader, StoredPage> readers = new MapMaker().weakKeys().makeMap();

  private SearchSnapshot view;
  private Optional<WholeUnits> traces = Optional.empty();
  private int shift;
  private long uncoveredRows;

  private record OpenRun(TenantSample owner, Run run, RunFile file) {}

  private final class StoredPage implements LiveSource {
    final OpenRun source;
    final RunFile.Page page;

    StoredPage(OpenRun source, RunFile.Page page) {
      this.source = source;
      this.page = page;
    }

    @Override
    public PageSummary summary() {
      return page.summary();
    }

    @Override
    public PageReader page() {
      PageReader reader = source.file.open(page, budget);
      readers.put(reader, this);
      return reader;
    }
  }

  Sample(SearchSnapshot all, TimeRange range, Unit unit, SearchBudget budget) {
    this.all = all;
    this.view = all;
    this.range = range;
    this.unit = unit;
    this.budget = budget;
  }

  /** Replaces the covered pages by a tenant's runs. */
  void use(TenantSample runs, long rows) {
    long margin = unit == Unit.TRACES ? TRACE_MARGIN_NANOS : 0;
    TimeRange wider =
        new TimeRange(
            LongMath.saturatedSubtract(range.startUnixNanos(), margin),
            LongMath.saturatedAdd(range.endUnixNanos(), margin));
    List<PartitionPages> partitions = PartitionPages.of(all);
    RunTree tree;
    RunChoice choice;
    List<long[]> omitted = new ArrayList<>();
    do {
      // A failure marks the run, so the next round takes its children or scans its pages.
      close();
      omitted.clear();
      tree = runs.matching(partitions);
      choice = RunChoice.of(tree, range, rows, unit, runs.baseRows());
      if (choice.runs().isEmpty()) {
        return;
      }
      choice = RunChoice.at(tree, wider, choice.shift());
    } while (!open(runs, choice.runs(), omitted));
    shift = choice.shift();
    SampledPages sampled =
        new SampledPages(
            uncovered(tree, partitions, wider), tree::endOffset, pages, Optional.empty());
    view = all.sampled(sampled);
    if (unit == Unit.TRACES) {
      WholeUnits whole = new WholeUnits(runs.files().sampler(), shift);
      whole.addPages(view.unmasked(), wider, budget, this::storedBoosts);
      omitted.forEach(whole::omit);
      traces = Optional.of(whole);
      view = all.sampled(sampled.showing(whole));
    }
  }

  /** Returns whether all runs are readable, and adds their omitted units to a list if needed. */
  private boolean open(TenantSample runs, List<Run> chosen, List<long[]> omitted) {
    boolean isReadable = true;
    for (Run run : chosen) {
      budget.checkTime();
      budget.reserve(run.header.rows() + (long) Long.BYTES * run.header.omitted());
      try {
        OpenRun source = new OpenRun(runs, run, runs.files().open(run));
        opened.add(source);
        source.file.pages().forEach(page -> pages.add(new StoredPage(source, page)));
        if (unit == Unit.TRACES) {
          omitted.add(source.file.omitted());
        }
      } catch (IOException | StorageException e) {
        runs.reject(run, e);
        isReadable = false;
      }
    }
    return isReadable;
  }

  /** The partitions that can have uncovered pages in a range. */
  private List<PartitionReader> uncovered(
      RunTree tree, List<PartitionPages> partitions, TimeRange wider) {
    for (PartitionPages each : partitions) {
      if (each.meets(range) && tree.endOffset(each.directory()) != RunTree.WHOLE) {
        uncoveredRows +=
            TenantSample.rows(each)
                - tree.leavesOf(each.directory()).stream()
                    .mapToLong(leaf -> leaf.header.extent().rows())
                    .sum();
      }
    }
    return all.partitions().stream()
        .filter(each ->
            wider.meets(each.state().minTimeUnixNanos(), each.state().maxTimeUnixNanos())
                && tree.endOffset(each.directory()) != RunTree.WHOLE)
        .toList();
  }

  private Optional<byte[]> storedBoosts(PageReader page) {
    return Optional.ofNullable(readers.get(page)).map(stored -> stored.page.boosts());
  }

  /** The view to scan, for ranges within that of the sample. It need not be closed. */
  public SearchSnapshot snapshot() {
    return view;
  }

  /** Whether no stored run is used, so that the view has all rows. */
  public boolean isExact() {
    return opened.isEmpty();
  }

  /**
   * The number of rows that each row of a page represents; empty if all represent only themselves.
   *
   * @param page as a scan of the view opened it. With {@link Unit#TRACES}, also a copy of its rows
   */
  public Optional<long[]> weights(PageReader page) {
    if (traces.isPresent()) {
      return Optional.of(traces.get().weights(page));
    }
    return Optional.ofNullable(readers.get(page))
        .map(stored -> {
          byte[] boosts = stored.page.boosts();
          int runShift = stored.source.run.header.shift();
          long[] weights = new long[boosts.length];
          Arrays.setAll(weights, row -> Inclusion.weight(boosts[row], runShift));
          return weights;
        });
  }

  /** The number of traces that a visible trace represents. Requires {@link Unit#TRACES}. */
  public long weight(long traceUnit) {
    return isExact() ? 1 : traces.orElseThrow().weight(traceUnit);
  }

  /** The greatest weight that a row can have, also one that the sample lacks. */
  public long weightMax() {
    return Inclusion.weight(0, shift);
  }

  /**
   * About the number of rows of the range in the view, including those that a scope hides; 0 if it
   * {@linkplain #isExact is exact}.
   */
  public long sampledRows() {
    double rows = uncoveredRows;
    for (OpenRun each : opened) {
      Run.Header run = each.run.header;
      rows += (double) run.rows() * run.extent().rowsIn(range) / run.extent().rows();
    }
    return Math.round(rows);
  }

  /** About the number of rows that the {@link #sampledRows} represent. */
  public long representedRows() {
    return uncoveredRows
        + opened.stream().mapToLong(each -> each.run.header.extent().rowsIn(range)).sum();
  }

  @Override
  public void close() {
    view.endEvaluations();
    for (OpenRun each : opened) {
      all.corruption(each.file.path()).ifPresent(reason -> each.owner.reject(each.run, reason));
      each.file.close();
    }
    opened.clear();
    pages.clear();
  }
}
