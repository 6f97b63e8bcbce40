package io.heliograph.tracestore.rollup;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.SliceBuilder;
import io.heliograph.storage.rollup.SliceBuilder.Slot;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Extends a service rollup by a batch of pages, or corrects its calls. Confined to one thread. */
final class RollupBuilder {

  /** Bounds the memory for generated service names and environments. */
  private static final int KEYS_MAX = 100_000;

  private static final Duration RESOLUTION = Duration.ofSeconds(10);

  private final Rollup<ServiceHeader> base;
  private final RollupKeys keys;
  private final SliceBuilder<ServiceSums> batch =
      new SliceBuilder<>(ServiceSums.SUMMARIES, RESOLUTION);
  private final Sink sink = new Sink();
  private Coverage coverage;

  /**
   * @param base its tables must be in memory
   */
  RollupBuilder(Rollup<ServiceHeader> base) {
    this.base = base;
    this.keys = new RollupKeys(base.header().keys());
    this.coverage = base.coverage();
  }

  /** Adds the next page of the file. After a failure, the builder must be discarded. */
  void add(PageAddress address, SpanPage page) {
    PageSums sums = new PageSums(page);
    RowSet rows = RowSet.all(page.rowCount());
    sums.addSpans(rows, sink);
    sums.addCalls(rows, sink);
    coverage = coverage.with(address);
  }

  /** Adds or retracts a call of a page that the rollup covers. */
  void change(RedKey.Calls key, PageCall call, boolean isRetracted) {
    call.applyTo(sink.of(key).apply(sink.slot(call.startUnixNanos())), isRetracted);
  }

  /** The extended rollup; empty if it has too many keys or hours to be worth its memory. */
  Optional<Rollup<ServiceHeader>> build() {
    if (keys.weight() > KEYS_MAX) {
      return Optional.empty();
    }
    batch.slots().forEach(slot -> slot.addRows(slot.summary().storedSpanCount()));
    List<TimeSlice> hours = batch.addTo(base.hours(), coverage);
    ServiceHeader header = new ServiceHeader(base.header().generation(), keys.list());
    return hours.size() > Rollup.HOURS_MAX
        ? Optional.empty()
        : Optional.of(new Rollup<>(coverage, header, hours));
  }

  private final class Sink implements RedSink {

    private long latestNumber;
    private @Nullable Slot<ServiceSums> latest;

    @Override
    public long slot(long startUnixNanos) {
      long number = batch.slotOf(startUnixNanos);
      at(number).include(startUnixNanos);
      return number;
    }

    private Slot<ServiceSums> at(long number) {
      if (latest == null || number != latestNumber) {
        latestNumber = number;
        latest = batch.slot(number);
      }
      return latest;
    }

    @Override
    public LongFunction<Red> of(RedKey key) {
      Integer number = keys.number(key);
      return key instanceof RedKey.Spans
          ? slot -> at(slot).summary().spans(number)
          : slot -> at(slot).summary().calls(number);
    }
  }
}
