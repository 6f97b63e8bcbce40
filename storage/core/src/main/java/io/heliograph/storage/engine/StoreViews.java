package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Lists;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.engine.directory.QuarantinedPartition;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.stripe.StripeKey;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StripeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The read side of a store: snapshots of its stripes, and their known gaps. The store reports
 * changes to it. Thread-safe.
 *
 * @param <R> the store's rows
 */
final class StoreViews<R extends StripeRows> {

  /**
   * A backlog of frames to replay or to apply for the first time.
   *
   * @param end the offset after the last frame
   * @param reason the reason why results are incomplete until then
   */
  private record Backlog(long end, String reason) {}

  private final ConcurrentNavigableMap<StripeKey, Stripe<R>> stripes;
  private final StorePosition position;
  private final ConsumerState notes;
  private final int pagesAtOnce;
  private final ColumnCache columnCache;
  private final Inventory inventory;

  /** The backlog of each log partition since the store was opened. */
  private final Map<Integer, Backlog> backlogs = new ConcurrentHashMap<>();

  private volatile List<QuarantinedPartition> corrupt = List.of();
  private volatile List<String> manifestCorruption = List.of();
  private volatile LogEnds visible = LogEnds.NONE;
  private volatile boolean closed;

  /**
   * @param stripes the store's own map, which it continues to modify
   */
  StoreViews(
      ConcurrentNavigableMap<StripeKey, Stripe<R>> stripes,
      StorePosition position,
      ConsumerState notes,
      PageStoreEnvironment environment) {
    this.stripes = stripes;
    this.position = position;
    this.notes = notes;
    this.pagesAtOnce = environment.pagesAtOnce();
    this.columnCache = environment.columnCache();
    this.inventory = environment.inventory();
  }

  /** Records the corruption found when the store was opened or rolled back. */
  void found(List<QuarantinedPartition> partitions, List<String> manifestErrors) {
    corrupt = partitions;
    manifestCorruption = manifestErrors;
  }

  /** Records that all stripes have published these frames. */
  void show(LogEnds ends) {
    visible = ends;
  }

  /** See {@link PageStore#behind}. */
  void behind(int logPartition, long end, String reason) {
    backlogs.put(logPartition, new Backlog(end, reason));
  }

  LogEnds visible() {
    return visible;
  }

  List<QuarantinedPartition> corrupt() {
    return corrupt;
  }

  List<String> tenants() {
    return stripes.keySet().stream().map(StripeKey::tenant).distinct().toList();
  }

  Collection<Stripe<R>> stripesOf(String tenant) {
    return stripes.subMap(StripeKey.first(tenant), StripeKey.afterLast(tenant)).values();
  }

  /** The lowest offset from which no tenant has applied any frame. */
  long passedOffset(int logPartition) {
    long passed = Math.max(visible.end(logPartition), position.committed().end(logPartition));
    for (String tenant : tenants()) {
      for (StripeView view : views(tenant, lane -> true).values()) {
        passed = Math.max(passed, view.logPartition() == logPartition ? view.applied() : 0);
        view.release();
      }
    }
    return passed;
  }

  /** Returns a snapshot of the tenant's rows in the selected lanes. The caller must close it. */
  SearchSnapshot snapshot(TenantScope scope, Predicate<Lane> isRead) {
    String tenant = scope.tenant();
    // Read before the views, which may lack data that becomes visible in between.
    List<Warning> missing = missing(tenant);
    LogEnds ends = visible;
    for (LogPosition committed : position.committed().positions()) {
      ends = ends.reaching(committed);
    }
    Map<Stripe<R>, StripeView> views = views(tenant, isRead);
    for (Map.Entry<Stripe<R>, StripeView> entry : views.entrySet()) {
      // With several lanes, one lane's position does not imply that of the others.
      if (entry.getKey().lane().equals(Lane.ONLY)) {
        StripeView view = entry.getValue();
        ends = ends.reaching(new LogPosition(view.logPartition(), view.applied()));
      }
    }
    return new SearchSnapshot(
        scope.services(),
        ends,
        missing,
        range -> missing(tenant, range),
        List.copyOf(views.values()),
        pagesAtOnce,
        columnCache);
  }

  private Map<Stripe<R>, StripeView> views(String tenant, Predicate<Lane> isRead) {
    while (true) {
      List<Stripe<R>> selected =
          stripesOf(tenant).stream().filter(stripe -> isRead.test(stripe.lane())).toList();
      Map<Stripe<R>, StripeView> views = new LinkedHashMap<>();
      for (Stripe<R> stripe : selected) {
        StripeView view = stripe.view();
        if (view != null) {
          views.put(stripe, view);
        }
      }
      if (views.size() == selected.size()) {
        return views;
      }
      // A rollback has replaced one of the stripes.
      views.values().forEach(StripeView::release);
      checkState(!closed, "store is closed");
      Thread.onSpinWait();
    }
  }

  private List<Warning> missing(String tenant, TimeRange range) {
    List<Warning> lost = inventory.warnings(tenant, range.startUnixNanos(), range.endUnixNanos());
    List<Warning> gaps = notes.missing(range);
    return lost.isEmpty() ? gaps : Stream.concat(gaps.stream(), lost.stream()).toList();
  }

  /** The warnings that every result for a tenant carries. */
  List<Warning> missing(String tenant) {
    List<Warning> missing =
        new ArrayList<>(Lists.transform(manifestCorruption, WarningKind.UNREADABLE::warning));
    LogEnds seen = visible;
    backlogs.forEach((partition, frames) -> {
      Warning behind = Warning.other(frames.reason());
      if (seen.end(partition) < frames.end() && !missing.contains(behind)) {
        missing.add(behind);
      }
    });
    for (QuarantinedPartition partition : corrupt) {
      if (partition.tenant().equals(tenant)) {
        missing.add(
            WarningKind.UNREADABLE.warning(
                "corrupt partition quarantined: " + partition.directory()));
      }
    }
    return missing;
  }

  boolean isClosed() {
    return closed;
  }

  /** Makes new snapshots fail once the stripes have closed their views. */
  void close() {
    closed = true;
  }
}
