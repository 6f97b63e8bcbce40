package io.heliograph.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Measures the lag of this server's stores, and derives its readiness and its {@link Fitness} for
 * leadership.
 *
 * <p>These are two questions. Queries need all stores, so readiness follows the slowest one. The
 * leader needs only the alerting stores, and must keep notifying while a spike delays the indexing
 * of spans.
 *
 * <p>Example, with a maximum lag of 30 s. If the trace store lags by 20 s, the server is ready and
 * {@code CURRENT}. At 40 s it is no longer ready, but can still lead: {@code INDEXING_LAGS}. Above
 * 2 min, or if that store fails, it is {@code INDEXING_STUCK}. If the metric store lags by 40 s,
 * the server is {@code UNFIT}. {@link Candidate} shows the effect of each on the lease.
 *
 * <p>Thread-safe.
 */
final class StoreHealth {

  /** Twice the lag that the spike of the benchmarks causes. */
  static final Duration STUCK_LAG = Duration.ofMinutes(2);

  private final LocalStores stores;
  private final Duration lagMax;
  private final LongSupplier nanoTime;
  private final Lag ofAll;
  private final Lag ofAlerting;
  private final Lag ofMemberList;
  private final Map<String, Lag> byStore = new ConcurrentHashMap<>();

  StoreHealth(LocalStores stores, Duration lagMax, LongSupplier nanoTime) {
    this.stores = stores;
    this.lagMax = lagMax;
    this.nanoTime = nanoTime;
    this.ofAll = new Lag(nanoTime);
    this.ofAlerting = new Lag(nanoTime);
    this.ofMemberList = new Lag(nanoTime);
  }

  /**
   * Records an appended heartbeat.
   *
   * @param memberListOffset the member list's applied offset, below which heartbeats are forgotten
   */
  void sent(long offset, long sentNanos, long memberListOffset) {
    var _ = ofMemberList.at(memberListOffset);
    Stream.concat(Stream.of(ofAll, ofAlerting, ofMemberList), byStore.values().stream())
        .forEach(lag -> lag.sent(offset, sentNanos));
  }

  /** The lag of the slowest store. */
  Duration lag() {
    return ofAll.at(stores.appliedOffset());
  }

  Duration lagOf(String store, long appliedOffset) {
    return byStore.computeIfAbsent(store, _ -> new Lag(nanoTime)).at(appliedOffset);
  }

  /** Whether the member list is recent enough to tell which other servers are ready. */
  boolean isMemberListCurrent(long appliedOffset) {
    return !isExcessive(ofMemberList.at(appliedOffset));
  }

  boolean isExcessive(Duration lag) {
    return lag.compareTo(lagMax) > 0;
  }

  /** Describes a lag; empty unless it is excessive. */
  Optional<String> describe(Duration lag) {
    return isExcessive(lag)
        ? Optional.of(
            "%d s behind the shared log (expected: at most %d s)"
                .formatted(lag.toSeconds(), lagMax.toSeconds()))
        : Optional.empty();
  }

  ServerReport report(ServerReport.Identity identity) {
    List<ServerReport.Store> progress = stores.progress();
    Duration lag = ofAll.at(lowestOffset(progress.stream()));
    String failure =
        stores.errors().entrySet().stream()
            .map(error -> error.getKey() + ": " + error.getValue())
            .findFirst()
            .or(() -> stores.replaying().values().stream().findFirst())
            .or(() -> describe(lag))
            .orElse("");
    return new ServerReport(identity, lag, failure, progress);
  }

  /** The fitness at the time of one of this server's reports. */
  Fitness fitness(ServerReport report) {
    Duration alertingLag =
        ofAlerting.at(
            lowestOffset(
                report.stores().stream()
                    .filter(store -> stores.alertingStores().contains(store.name()))));
    if (report.isReady()) {
      return Fitness.CURRENT;
    }
    Map<String, String> errors = stores.errors();
    if (isExcessive(alertingLag)
        || hasAlertingStore(errors)
        || hasAlertingStore(stores.replaying())) {
      return Fitness.UNFIT;
    }
    return errors.isEmpty() && report.lag().compareTo(STUCK_LAG) <= 0
        ? Fitness.INDEXING_LAGS
        : Fitness.INDEXING_STUCK;
  }

  private boolean hasAlertingStore(Map<String, String> reasonsByStore) {
    return !Collections.disjoint(reasonsByStore.keySet(), stores.alertingStores());
  }

  private static long lowestOffset(Stream<ServerReport.Store> progress) {
    return progress.mapToLong(ServerReport.Store::appliedOffset).min().orElse(0);
  }
}
