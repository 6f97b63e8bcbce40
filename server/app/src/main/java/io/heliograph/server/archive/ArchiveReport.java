package io.heliograph.server.archive;

import io.heliograph.api.v1.ArchiveStatus;
import io.heliograph.api.v1.ArchivedSignal;
import io.heliograph.api.v1.MonthlyRequests;
import io.heliograph.api.v1.ShippedLogStatus;
import io.heliograph.archive.Archive;
import io.heliograph.archive.ArchiveProgress;
import io.heliograph.archive.Timelines;
import io.heliograph.archive.log.LocalLogShipper;
import io.heliograph.archive.log.LogShipper;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.cluster.ArchiveHealth;
import io.heliograph.ingestlog.Signal;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.telemetry.Published;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The archive's part of the status and of the server's metrics. Thread-safe. */
public final class ArchiveReport {

  private static final Duration MONTH = Duration.ofDays(30);

  /** An idle single server uploads its log once per minute. */
  private static final Duration UNSHIPPED_AGE_MAX = Duration.ofSeconds(75);

  /** The time allowed for uploading a snapshot, beyond two intervals. */
  private static final Duration SNAPSHOT_MARGIN = Duration.ofMinutes(10);

  private final ArchiveSource source;
  private final Optional<Archive> archive;
  private final boolean hidesNames;
  private final InstantSource clock;
  private final long startUnixNanos;
  private final Supplier<OptionalLong> oldestUnshipped;
  private volatile Count baseline;

  /**
   * @param isSettled whether the count was taken after the one-time requests of startup
   */
  private record Count(RequestCounts requests, long nanoTime, boolean isSettled) {}

  /**
   * @param archive empty if the server only reads
   * @param hidesNames whether to hide error details, whose object keys may reveal other tenants
   */
  ArchiveReport(
      ArchiveSource source,
      Optional<Archive> archive,
      boolean hidesNames,
      InstantSource clock,
      Closeables open) {
    this.source = source;
    this.archive = archive;
    this.hidesNames = hidesNames;
    this.clock = clock;
    this.startUnixNanos = UnixNanos.of(clock.instant());
    this.baseline = count(false);
    this.oldestUnshipped =
        archive.flatMap(Archive::shipper).orElse(null) instanceof LocalLogShipper local
            ? published(local, clock, open)
            : () ->
                archive
                    .flatMap(Archive::shipper)
                    .map(LogShipper::oldestWaitingUnixNanos)
                    .orElse(OptionalLong.empty());
  }

  /**
   * A local log has this time only on its disk. A frame that the last read missed is later than
   * that read.
   */
  private static Supplier<OptionalLong> published(
      LocalLogShipper shipper, InstantSource clock, Closeables open) {
    Supplier<OptionalLong> lastRead =
        open.add(
            Published.start(
                "unshipped",
                Duration.ofSeconds(1),
                () -> {
                  long before = UnixNanos.of(clock.instant());
                  return OptionalLong.of(shipper.oldestWaitingUnixNanos().orElse(before));
                }));
    return () -> shipper.waitingBytes() == 0 ? OptionalLong.empty() : lastRead.get();
  }

  private Count count(boolean isSettled) {
    return new Count(source.store().requests(), System.nanoTime(), isSettled);
  }

  /** Rates are measured from the end of the first round, which uploads all existing data. */
  void roundEnded() {
    if (!baseline.isSettled()) {
      baseline = count(true);
    }
  }

  private ArchiveProgress progress() {
    return archive.map(Archive::progress).orElse(ArchiveProgress.UNKNOWN);
  }

  public ArchiveStatus of(String tenant) {
    ArchiveProgress progress = progress();
    ArchiveStatus.Builder status =
        ArchiveStatus.newBuilder()
            .setUrl(source.store().url())
            .setIsReadOnly(archive.isEmpty())
            .setSnapshotUnixNano(snapshotUnixNanos(progress))
            .setObjectCount(progress.objects())
            .setSizeBytes(progress.sizeBytes())
            .setCacheSizeBytes(source.cache().statistics().heldBytes())
            .setMonth(month());
    Map<String, ArchiveProgress.Units> units = progress.units().getOrDefault(tenant, Map.of());
    for (String signal : archive.isPresent() ? Signal.labels() : List.<String>of()) {
      status.addSignals(signal(signal, units.getOrDefault(signal, ArchiveProgress.Units.NONE)));
    }
    archive.flatMap(Archive::shipper).map(this::log).ifPresent(status::setLog);
    return status.addAllTroubles(errors(progress)).build();
  }

  /** The archive's part of the heartbeats; empty if the server only reads. */
  public Optional<ArchiveHealth> health() {
    return archive
        .map(Archive::progress)
        .map(progress ->
            new ArchiveHealth(snapshotUnixNanos(progress), logUnixNanos(), errors(progress)));
  }

  /** Uploads the log now. Returns the reason if that failed. */
  public Optional<String> backUp() {
    if (archive.isEmpty()) {
      return Optional.of("this server does not write to the object store");
    }
    if (archive.get().shipNow()) {
      return Optional.empty();
    }
    return Optional.of(
        archive.get().isSuperseded()
            ? "another server has taken over the archive"
            : "the upload failed or timed out");
  }

  /**
   * The problem that the archive belongs to another server, unless this one is meant to only read.
   */
  public Optional<Blocker> foreignWriter() {
    if (archive.isEmpty() && !source.isReadOnly()) {
      return Optional.of(Timelines.TakeOverRequiredException.blocker(source.store()));
    }
    return archive
        .filter(Archive::isSuperseded)
        .map(_ ->
            new Blocker(
                ("another server has taken over %s, or this data directory is an older copy; this server is"
                        + " not backed up, and a recovery would return other data")
                    .formatted(source.store().url()),
                Remedy.LEAVE_ARCHIVE));
  }

  /** The problem that the backup is falling behind. */
  public Optional<Blocker> staleness(UpgradeGate gate) {
    return archive.filter(own -> !own.isSuperseded()).flatMap(own -> staleness(own, gate));
  }

  private Optional<Blocker> staleness(Archive own, UpgradeGate gate) {
    if (own.isShippingFailing()) {
      return Optional.of(new Blocker("uploads of the ingest log fail", Remedy.CHECK_OBJECT_STORE));
    }
    if (isOlder(logUnixNanos(), UNSHIPPED_AGE_MAX)) {
      return Optional.of(
          new Blocker(
              "uploads of the ingest log lag by more than " + UNSHIPPED_AGE_MAX.toSeconds() + " s",
              Remedy.CHECK_OBJECT_STORE));
    }
    Duration ageMax = own.config().snapshotInterval().multipliedBy(2).plus(SNAPSHOT_MARGIN);
    return isOlder(snapshotUnixNanos(own.progress()), ageMax)
        ? Optional.of(
            new Blocker(
                "no snapshot was uploaded for " + ageMax.toMinutes() + " min",
                gate.isOpen() ? Remedy.REPAIR_SNAPSHOT : Remedy.FINISH_UPGRADE))
        : Optional.empty();
  }

  /** The time before this server's start does not count. */
  private boolean isOlder(long unixNanos, Duration age) {
    return UnixNanos.of(clock.instant()) - Math.max(unixNanos, startUnixNanos) > age.toNanos();
  }

  private long logUnixNanos() {
    return archive
        .flatMap(Archive::shipper)
        .map(_ -> oldestUnshipped.get().orElse(UnixNanos.of(clock.instant())))
        .orElse(0L);
  }

  private static long snapshotUnixNanos(ArchiveProgress progress) {
    return progress.newestSnapshot().map(UnixNanos::of).orElse(0L);
  }

  private List<String> errors(ArchiveProgress progress) {
    return progress.errors().entrySet().stream()
        .map(error ->
            error.getKey()
                + ": "
                + (hidesNames
                        ? new Blocker("failing", error.getValue().remedy())
                        : error.getValue())
                    .message())
        .toList();
  }

  private static ArchivedSignal signal(String name, ArchiveProgress.Units units) {
    return ArchivedSignal.newBuilder()
        .setSignal(name)
        .setUploadedCount(units.uploaded().count())
        .setUploadedBytes(units.uploaded().sizeBytes())
        .setEvictedCount(units.evicted().count())
        .setEvictedBytes(units.evicted().sizeBytes())
        .setWaitingCount(units.waiting().count())
        .setWaitingBytes(units.waiting().sizeBytes())
        .setOldestWaitingUnixNano(units.waiting().count() == 0 ? 0 : units.oldestWaitingUnixNanos())
        .setHeldBackCount(units.heldBack().count())
        .build();
  }

  private ShippedLogStatus log(LogShipper shipper) {
    return ShippedLogStatus.newBuilder()
        .setWaitingBytes(shipper.waitingBytes())
        .setOldestWaitingUnixNano(oldestUnshipped.get().orElse(0))
        .build();
  }

  private MonthlyRequests month() {
    Count first = baseline;
    Count last = count(true);
    long nanos = Math.max(1, last.nanoTime() - first.nanoTime());
    ToLongFunction<ToLongFunction<RequestCounts>> monthly =
        counter ->
            Math.round(
                (double)
                        (counter.applyAsLong(last.requests())
                            - counter.applyAsLong(first.requests()))
                    * (double) MONTH.toNanos()
                    / (double) nanos);
    return MonthlyRequests.newBuilder()
        .setMeasuredNanos(nanos)
        .setWriteCount(monthly.applyAsLong(counts -> counts.writes() + counts.lists()))
        .setReadCount(monthly.applyAsLong(RequestCounts::reads))
        .setWrittenBytes(monthly.applyAsLong(RequestCounts::writtenBytes))
        .setReadBytes(monthly.applyAsLong(RequestCounts::readBytes))
        .build();
  }

  /** Registers the metrics that operators should alert on. */
  public void register(Meter meter) {
    meter
        .gaugeBuilder("heliograph.archive.troubles")
        .ofLongs()
        .setDescription("Object store tasks that are currently failing")
        .setUnit("{trouble}")
        .buildWithCallback(measurement -> measurement.record(progress().errors().size()));
    age(
        meter,
        "heliograph.archive.snapshot.age",
        "Age of the newest snapshot",
        () -> progress().newestSnapshot().map(UnixNanos::of));
    archive
        .flatMap(Archive::shipper)
        .ifPresent(_ ->
            age(
                meter,
                "heliograph.archive.unshipped.age",
                "Age of the oldest frame that has not been uploaded",
                () -> Optional.of(oldestUnshipped.get().orElse(Long.MAX_VALUE))));
  }

  private void age(
      Meter meter, String name, String description, Supplier<Optional<Long>> sinceUnixNanos) {
    meter
        .gaugeBuilder(name)
        .setDescription(description)
        .setUnit("s")
        .buildWithCallback(measurement ->
            sinceUnixNanos
                .get()
                .map(time -> (double) Math.max(0, UnixNanos.of(clock.instant()) - time) / 1e9)
                .ifPresent(measurement::record));
  }
}
