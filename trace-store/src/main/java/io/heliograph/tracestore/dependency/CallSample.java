package io.heliograph.tracestore.dependency;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.span.SpanFields;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Collectors;

/**
 * Selects calls of the service graph in a fraction of the pages, unless {@link StoredCalls} has a
 * better sample. Immutable.
 *
 * @param keys the keys under which the service graph counts the calls
 * @param share the fraction of pages to read, above 0 and at most 1
 */
public record CallSample(Set<RedKey.Calls> keys, TimeRange range, double share) {

  /** Above this number of spans in the time range, calls are sampled. */
  private static final double SPANS_MAX = 500_000;

  /** The sample grows until it can be expected to have this many calls. */
  static final double CALLS_MIN = 200;

  /** The pages that rollups do not cover are few, and a share of them could be a single one. */
  private static final int REST_PAGES_MIN = 8;

  /** Selects all calls of some edges. */
  public static CallSample all(List<ServiceCall> edges, TimeRange range) {
    return new CallSample(ServiceCall.keys(edges), range, 1);
  }

  /**
   * Selects as many calls of some edges as can be read quickly.
   *
   * @param spanCount the number of stored spans in the range
   */
  public static CallSample bounded(List<ServiceCall> edges, TimeRange range, long spanCount) {
    long calls = edges.stream().mapToLong(edge -> edge.red().storedSpanCount()).sum();
    double share = Math.min(1, Math.max(SPANS_MAX / spanCount, CALLS_MIN / calls));
    return new CallSample(ServiceCall.keys(edges), range, share);
  }

  /**
   * The calls that spans of a scope measure. Reading them needs the unmasked spans of their other
   * ends.
   */
  CallSample within(ServiceScope scope) {
    return new CallSample(
        keys.stream()
            .filter(key -> measuring(key).isIn(scope))
            // The rollup of statements has no namespaces.
            .map(key -> scope.selectsNamespaces() ? key : key.withoutNamespaces())
            .collect(Collectors.toUnmodifiableSet()),
        range,
        share);
  }

  private static GraphNode measuring(RedKey.Calls key) {
    return key.from().isService() ? key.from() : key.to();
  }

  public boolean isPartial() {
    return share < 1;
  }

  /**
   * Evaluates each page that has selected calls.
   *
   * @param evaluation called concurrently
   * @param sink called on this thread, in a repeatable order
   */
  <T> void read(
      TraceReads reads, BiFunction<SpanPage, List<PageCall>, T> evaluation, Consumer<T> sink) {
    SharedPageFilter namesPeer = SharedPageFilter.compile(PeerFilter.of(keys));
    CallChanges changes = new CallChanges(keys, range);
    reads.run(() ->
        reads.evaluateAll(
            isPartial() ? sample(reads) : join(reads, withPeer(), changes),
            scanned -> {
              SpanPage page = new SpanPage(scanned.open());
              return Optional.of(changes.apply(scanned, calls(page, namesPeer, reads)))
                  .filter(calls -> !calls.isEmpty())
                  .map(calls -> evaluation.apply(page, calls));
            },
            sink));
  }

  /**
   * Evaluates the calls that rollups do not have, in at least the sample's share of their pages.
   *
   * @param sink receives each result with the weight that turns it into one of the sample's share
   */
  <T> void readRest(
      TraceReads reads,
      RestOfPages rest,
      BiFunction<SpanPage, List<PageCall>, T> evaluation,
      ObjDoubleConsumer<T> sink) {
    PageScan scan = reads.snapshot().scan(rest, range, ScanOrder.SCATTERED, reads.budget());
    List<ScannedPage> pages = scan.rest();
    int count = Math.min(pages.size(), Math.max(REST_PAGES_MIN, pagesOfShare(pages)));
    SharedPageFilter namesPeer = SharedPageFilter.compile(PeerFilter.of(keys));
    reads.evaluateAll(
        scan.again(pages.subList(0, count)),
        scanned -> {
          SpanPage page = new SpanPage(scanned.open());
          RowSet rows = rest.rows(scanned, page.starts());
          return Optional.of(
                  calls(page, namesPeer, reads).stream()
                      .filter(call -> rows.contains(call.row()))
                      .toList())
              .filter(calls -> !calls.isEmpty())
              .map(calls -> evaluation.apply(page, calls));
        },
        result -> sink.accept(result, share * pages.size() / count));
  }

  List<PageCall> calls(SpanPage page, SharedPageFilter namesPeer, TraceReads reads) {
    return namesPeer.evaluate(new SpanResolver(page), reads.budget()).isEmpty()
        ? List.of()
        : new PageSums(page).calls(keys, range);
  }

  /** Joins the calls across pages, and returns all pages that may then have selected calls. */
  private PageScan join(TraceReads reads, Candidates withPeer, CallChanges changes) {
    // A span can inherit its peer from a span in another page.
    PageScan scan = reads.scan(ofServices(), range, ScanOrder.SCATTERED);
    List<ScannedPage> pages = scan.rest();
    changes.find(reads, pages);
    return scan.again(
        pages.stream().filter(page -> changes.has(page) || page.canMatch(withPeer)).toList());
  }

  /** A sample is not joined: that would read all pages, and its counts are scaled anyway. */
  private PageScan sample(TraceReads reads) {
    PageScan scan = reads.scan(candidates(), range, ScanOrder.SCATTERED);
    List<ScannedPage> pages = scan.rest();
    return scan.again(pages.subList(0, pagesOfShare(pages)));
  }

  private int pagesOfShare(List<ScannedPage> pages) {
    return (int) Math.ceil(share * pages.size());
  }

  /** The pages in which selected calls can be found without a join. */
  Candidates candidates() {
    return Candidates.allOf(List.of(ofServices(), withPeer()));
  }

  private Candidates withPeer() {
    return CandidateDerivation.derive(PeerFilter.of(keys), SpanFields.INSTANCE);
  }

  private Candidates ofServices() {
    return Candidates.anyOf(
        keys.stream()
            .map(key -> measuring(key).name())
            .distinct()
            .<Candidates>map(
                name -> new Candidates.Term(SpanFields.SERVICE_TERMS, Bytes.utf8(name)))
            .toList());
  }
}
