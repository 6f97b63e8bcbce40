package io.heliograph.logindex;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.store.FrameReader;
import io.heliograph.ingestlog.store.PageStoreConsumer;
import io.heliograph.logindex.record.RecordRows;
import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.engine.LanePart;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogVisitor;
import io.heliograph.wire.validation.ItemValidator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Routes whole frames to lanes. Each lane adds the records to its current page and flushes the page
 * when it is full, even in the middle of a frame.
 */
final class RecordIntake implements PageStoreConsumer.Intake<RecordRows> {

  private final LogIndexConfig config;

  /** Keyed by lane index. */
  private final Map<Integer, Supplier<RecordRows>> rows = new HashMap<>();

  RecordIntake(LogIndexConfig config) {
    this.config = config;
  }

  @Override
  public RecordRows newRows(Lane lane) {
    return rows.computeIfAbsent(lane.index(), index -> RecordRows.supplier()).get();
  }

  @Override
  public List<LanePart<RecordRows>> distribute(
      IngestFrame frame, LogPosition position, int lanes, FrameReader reader) {
    return List.of(
        new LanePart<>(
            Lane.indexOf(0, position.offset(), lanes),
            (long) frame.payloadLength() * lanes,
            stripe -> {
              stripe.rows().begin(position.offset(), frame.receivedUnixNanos());
              reader.read(frame, position, ItemValidator::logs, new Records(stripe, config));
              stripe.rows().end();
            }));
  }

  @Override
  public PageEdit deletion(Filter filter, TimeRange range) {
    return new RecordDeletion(filter, RecordQuery.of(filter, range, ScanOrder.NEWEST_FIRST));
  }

  /** Adds the visited records to a stripe. */
  private record Records(Stripe<RecordRows> stripe, LogIndexConfig config) implements LogVisitor {

    @Override
    public void resource(ResourceView resource) {
      stripe.rows().resource(resource);
    }

    @Override
    public void scope(ScopeView scope) {
      stripe.rows().scope(scope);
    }

    @Override
    public void logRecord(LogRecordView logRecord) {
      RecordRows page = stripe.rows();
      if (page.isFull(config.pageRows(), config.pages().liveBytes())) {
        stripe.cut();
      }
      stripe.noteTime(page.add(logRecord));
    }
  }
}
