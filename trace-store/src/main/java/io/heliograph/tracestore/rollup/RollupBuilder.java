package io.heliograph.tracestore.rollup;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.SliceBuilder;
import io.heliograph.storage.rollup.SliceBuilder.Slot;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Extends a service rollup by a batch of pages, or corrects its calls. Confined to one thread. */
final class RollupBuilder {

  /** Bounds the memory for generated service names and environments. */
  static final int KEYS_MAX = 100_000;

  /** Bounds the memory for spans whose times lie far apart. */
  private static final int BATCH_SLOTS = 1 << 15;

  private static final Duration RESOLUTION = Duration.ofSeconds(10);
  private static final long RESOLUTION_NANOS = RESOLUTION.toNanos();

  private final Rollup<ServiceHeader> base;
  private final RollupKeys keys;
  private final SliceBuilder<ServiceSums> batch =
      new SliceBuilder<>(ServiceSums.SUMMARIES, RESOLUTION);
  private Coverage coverage;
  private long latestNumber;
  private @Nullable Slot<ServiceSums> latest;

  /**
   * @param base its tables must be in memory
   */
  RollupBuilder(Rollup<ServiceHeader> base) {
    this.base = base;
    this.keys = new RollupKeys(base.header().keys());
    this.coverage = base.coverage();
  }

  /** Adds the next page of the file. After a failure, the builder must be discarded. */
  void add(PageAddress address, ServicePage page) {
    for (RedTable table : RedTable.values()) {
      table.add(page, RowSet.all(address.summary().rowCount()), this::series);
    }
    coverage = coverage.with(address);
  }

  /** Whether the batch must end before the next page. */
  boolean isFull() {
    return keys.weight() > KEYS_MAX || batch.slots().size() >= BATCH_SLOTS;
  }

  /** The extended rollup; empty if it has too many keys or hours to be worth its memory. */
  Optional<Rollup<ServiceHeader>> build() {
    if (keys.weight() > KEYS_MAX) {
      return Optional.empty();
    }
    batch
        .slots()
        .forEach(slot -> slot.addRows(slot.summary().cells(RedTable.SPANS).countedSpans()));
    List<TimeSlice> hours = batch.addTo(base.hours(), coverage);
    ServiceHeader header = base.header().with(base.header().generation(), keys.list());
    return hours.size() > Rollup.HOURS_MAX
        ? Optional.empty()
        : Optional.of(new Rollup<>(coverage, header, hours));
  }

  /** The sums of a key, to which the calls of covered pages may be added or retracted. */
  RedSink.Series series(RedKey key) {
    int number = keys.number(key);
    RedTable table = RedTable.of(key);
    return (start, weight, isError, nanos) ->
        sumsAt(start).cells(table).count(number, weight, isError, nanos);
  }

  private ServiceSums sumsAt(long startUnixNanos) {
    // The JIT compiler replaces a division by a constant with a multiplication.
    long number = Math.floorDiv(startUnixNanos, RESOLUTION_NANOS);
    if (latest == null || number != latestNumber) {
      latestNumber = number;
      latest = batch.slot(number);
    }
    latest.include(startUnixNanos);
    return latest.summary();
  }
}
