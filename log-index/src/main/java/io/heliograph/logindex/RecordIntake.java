package io.heliograph.logindex;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.log.LogPosition;
import io.heliograph.consumer.FrameReader;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.logindex.record.OpenPages;
import io.heliograph.logindex.record.PageBuilders;
import io.heliograph.logindex.record.RecordRows;
import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.storage.engine.LanePart;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogVisitor;
import io.heliograph.wire.validation.ItemValidator;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Routes whole frames to lanes. Each lane adds the records to its {@link OpenPages}. */
final class RecordIntake implements PageStoreConsumer.Intake<OpenPages> {

  /** Each page limits itself, but a large frame can fill the pages of many services. */
  private static final long UNCHECKED_BYTES_MAX = 1 << 20;

  private final LogIndexConfig config;

  private final InstantSource clock;

  /** Keyed by worker. */
  private final Map<Integer, PageBuilders> builders = new HashMap<>();

  RecordIntake(LogIndexConfig config, InstantSource clock) {
    this.clock = clock;
    this.config = config;
  }

  @Override
  public OpenPages newRows(int worker) {
    return new OpenPages(
        builders.computeIfAbsent(worker, _ -> new PageBuilders()),
        config.pageRows(),
        config.pages(),
        clock);
  }

  @Override
  public List<LanePart<OpenPages>> distribute(
      IngestFrame frame, LogPosition position, int lanes, FrameReader reader) {
    return List.of(
        new LanePart<>(
            Lane.indexOf(0, position.offset(), lanes),
            (long) frame.payloadLength() * lanes,
            stripe ->
                reader.read(
                    frame,
                    position,
                    ItemValidator::logs,
                    new Records(stripe, position.offset(), frame.receivedUnixNanos()))));
  }

  @Override
  public PageEdit deletion(RowDeletion deletion) {
    return RecordDeletion.of(deletion);
  }

  @Override
  public void close() {
    builders.values().forEach(PageBuilders::close);
  }

  /** Adds the records of one frame to a stripe. */
  private static final class Records implements LogVisitor {

    private final Stripe<OpenPages> stripe;
    private final long offset;
    private final long receivedUnixNanos;
    private @Nullable RecordRows page;
    private int index;

    /** The bytes of the frame since the stripe last checked its memory. */
    private long uncheckedBytes;

    Records(Stripe<OpenPages> stripe, long offset, long receivedUnixNanos) {
      this.stripe = stripe;
      this.offset = offset;
      this.receivedUnixNanos = receivedUnixNanos;
    }

    @Override
    public void resource(ResourceView resource) {
      if (uncheckedBytes >= UNCHECKED_BYTES_MAX) {
        uncheckedBytes = 0;
        if (stripe.rows().isBufferFull()) {
          stripe.cut();
        }
      }
      uncheckedBytes += resource.message().length();
      page = stripe.rows().pageOf(resource);
      page.beginAt(offset, receivedUnixNanos, index);
    }

    @Override
    public void scope(ScopeView scope) {
      uncheckedBytes += scope.message().length();
      requireNonNull(page).scope(scope);
    }

    @Override
    public void logRecord(LogRecordView logRecord) {
      stripe.rows().add(logRecord, stripe);
      uncheckedBytes += logRecord.message().length();
      index++;
    }
  }
}
