package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import io.heliograph.tracestore.red.SpanRole;
import io.heliograph.tracestore.red.TraceCalls;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SamplingThreshold;
import io.heliograph.wire.trace.SpanPeer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Aggregates the spans and calls of a page. Rollups and scans both use this class, so they give the
 * same result. Calls are found within the page; a join then corrects those of split traces.
 * Confined to the thread of the page reader.
 */
public final class PageSums {

  private static final Comparator<PageCall> BY_ROW = Comparator.comparingInt(PageCall::row);

  private final SpanPage page;
  private final PageEnvironments environments;
  private final BytesColumn services;
  private final int[] resources;
  private final int[] kinds;
  private final int[] statuses;
  private final long[] starts;
  private final long[] durations;

  /** The entry of each row in the column of trace states; empty if no span has one. */
  private final int[] states;

  /** The weight of each such entry. */
  private final double[] weights;

  public PageSums(SpanPage page) {
    this.page = page;
    environments = new PageEnvironments(page);
    services = page.services();
    BytesColumn traceStates = page.reader().bytes(SpanColumns.TRACE_STATE);
    states = traceStates.count() == 0 ? new int[0] : traceStates.entryCodes();
    resources = page.resources().toInts();
    kinds = page.kinds().toInts();
    statuses = page.statuses().toInts();
    starts = page.starts().toArray();
    durations = page.durations().toArray();
    weights = new double[traceStates.entryCount()];
    Slice state = new Slice();
    Arrays.setAll(
        weights,
        entry ->
            SamplingThreshold.adjustedCount(
                state.wrap(
                    traceStates.data(), traceStates.start(entry), traceStates.length(entry))));
  }

  /** Adds the given spans under {@link RedKey.Spans} keys. */
  public void addSpans(RowSet rows, RedSink sink) {
    BytesColumn names = page.names();
    int[] nameCodes = names.entryCodes();
    int[] serviceCodes = services.entryCodes();
    PageCells runs = new PageCells(sink, spanKeys(names, SpanRole.RUN));
    PageCells others = new PageCells(sink, spanKeys(names, SpanRole.OTHER));
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      long slot = sink.slot(starts[row]);
      if (slot != RedSink.SKIPPED) {
        int service = serviceCodes[resources[row]];
        PageCells cells = SpanRole.isInternal(kinds[row]) && page.isRoot(row) ? runs : others;
        Red red = cells.of(slot, environment(row), service, nameCodes[row], kinds[row]);
        if (red != null) {
          red.count(weight(row), isError(row), durations[row]);
        }
      }
    }
  }

  /** Adds the calls that are measured at the given spans under {@link RedKey.Calls} keys. */
  public void addCalls(RowSet rows, RedSink sink) {
    PageNodes nodes = new PageNodes();
    PageCells cells = new PageCells(sink, callKeys(nodes));
    findCalls(
        nodes,
        (row, callee, from, to, peer) -> {
          long slot = rows.contains(row) ? sink.slot(starts[row]) : RedSink.SKIPPED;
          Red red =
              slot == RedSink.SKIPPED ? null : cells.of(slot, environment(row), from, to, peer);
          if (red != null) {
            red.count(weight(row), isError(row) || isError(callee), durations[row]);
          }
        });
  }

  /** Lists the calls that start in a range and that {@link #addCalls} counts under given keys. */
  public List<PageCall> calls(Set<RedKey.Calls> wanted, TimeRange range) {
    return callsByKey(key -> key.isIn(wanted)).values().stream()
        .flatMap(List::stream)
        .filter(call -> range.contains(call.startUnixNanos()))
        .sorted(BY_ROW)
        .toList();
  }

  /** Lists the calls that {@link #addCalls} counts under some keys, in the order of their rows. */
  public Map<RedKey.Calls, List<PageCall>> callsByKey(Predicate<RedKey.Calls> isWanted) {
    PageNodes nodes = new PageNodes();
    TupleNumbers tuples = new TupleNumbers();
    Map<RedKey.Calls, List<PageCall>> found = new LinkedHashMap<>();
    List<Optional<List<PageCall>>> byTuple = new ArrayList<>();
    findCalls(
        nodes,
        (row, callee, from, to, peer) -> {
          int tuple = tuples.number(environment(row), from, to, peer);
          if (tuple == byTuple.size()) {
            byTuple.add(
                Optional.of(nodes.key(environmentName(row), from, to, peer))
                    .filter(isWanted)
                    .map(key -> found.computeIfAbsent(key, _ -> new ArrayList<>())));
          }
          boolean isError = isError(row) || isError(callee);
          byTuple
              .get(tuple)
              .ifPresent(calls ->
                  calls.add(new PageCall(row, weight(row), isError, starts[row], durations[row])));
        });
    found.values().forEach(calls -> calls.sort(BY_ROW));
    return found;
  }

  private PageCells.Keys spanKeys(BytesColumn names, SpanRole role) {
    return (environment, service, name, kind) ->
        new RedKey.Spans(
            environments.name(environment), services.entry(service), names.entry(name), kind, role);
  }

  private PageCells.Keys callKeys(PageNodes nodes) {
    return (environment, from, to, peer) ->
        nodes.key(environments.name(environment), from, to, peer);
  }

  private void findCalls(PageNodes nodes, TraceCalls.Visitor visitor) {
    int[] nodeByResource = nodes.services(services);
    int[] nodeByRow = new int[resources.length];
    Arrays.setAll(nodeByRow, row -> nodeByResource[resources[row]]);
    TraceCalls calls = new TraceCalls(nodeByRow, kinds);
    PagePeers peers = new PagePeers(page, nodes);
    for (int row = 0; row < kinds.length; row++) {
      if (SpanPeer.isPossible(kinds[row])) {
        CallSpan.Peer peer = peers.of(row, kinds[row]);
        calls.peer(row, peer.role(), peer.type(), peer.node());
      }
    }
    calls.find(page.parentRows(RowSet.all(kinds.length)), this::start, page::spanId, visitor);
  }

  private int environment(int row) {
    return environments.of(resources[row]);
  }

  String environmentName(int row) {
    return environments.name(environment(row));
  }

  int resource(int row) {
    return resources[row];
  }

  int kind(int row) {
    return kinds[row];
  }

  long start(int row) {
    return starts[row];
  }

  long duration(int row) {
    return durations[row];
  }

  double weight(int row) {
    return states.length == 0 ? 1 : weights[states[row]];
  }

  boolean isError(int row) {
    return statuses[row] == SpanPageBuilder.STATUS_ERROR && !page.driverSteps().isSkipped(row);
  }
}
