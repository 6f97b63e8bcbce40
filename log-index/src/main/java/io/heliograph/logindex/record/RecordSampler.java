package io.heliograph.logindex.record;

import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.sample.Importance;
import io.heliograph.storage.sample.Inclusion;
import io.heliograph.storage.sample.Sampler;
import io.heliograph.wire.log.LogRecordView;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Samples each log record on its own, and favours severe ones and quiet services. Stateless. */
public final class RecordSampler implements Sampler {

  public static final RecordSampler INSTANCE = new RecordSampler();

  private static final double SEVERITY_SHARE = 0.75;
  private static final double SERVICE_SHARE = 0.5;

  /** The densest sample has all records with this boost. */
  private static final int BOOST_MAX = 7;

  /** Each level has four severity numbers: WARN begins at 13, and ERROR at 17. */
  private static final int NUMBERS_PER_LEVEL = 4;

  /** By level, from none to FATAL: its part of the share for severities, if a page has it. */
  private static final double[] LEVEL_PARTS = {0.25, 0.25, 0.25, 0.25, 1, 3, 3};

  private RecordSampler() {}

  @Override
  public boolean hasTraces() {
    return false;
  }

  /** The time makes the samples of shards independent, although their positions are the same. */
  @Override
  public long[] units(PageReader columns) {
    RecordPage page = new RecordPage(columns);
    long[] times = page.orderTimes().toArray();
    long[] units = new long[page.rowCount()];
    int[] indexes = new int[units.length];
    page.positions(units, indexes);
    Arrays.setAll(
        units, row -> Inclusion.unit(ByteHash.hash(units[row], times[row]) + indexes[row]));
    return units;
  }

  @Override
  public byte[] boosts(PageReader columns) {
    RecordPage page = new RecordPage(columns);
    long[] severities = page.severities().toArray();
    int[] levels = new int[severities.length];
    Arrays.setAll(
        levels,
        row ->
            Math.clamp(
                Math.ceilDiv(severities[row], NUMBERS_PER_LEVEL), 0, LEVEL_PARTS.length - 1));
    double[] levelRarity = Importance.rarity(levels);
    double[] serviceRarity = Importance.rarity(RecordServices.groups(page).groupOfValue());
    int[] ones = new int[levels.length];
    Arrays.fill(ones, 1);
    Importance importance = new Importance(ones);
    importance.favour(SEVERITY_SHARE, row -> LEVEL_PARTS[levels[row]] * levelRarity[row]);
    importance.favour(SERVICE_SHARE, row -> serviceRarity[row]);
    return importance.boosts(BOOST_MAX);
  }

  @Override
  public List<Row> copy(PageReader columns, int[] rows) {
    RecordPage page = new RecordPage(columns);
    RecordEncoder encoder = new RecordEncoder(page);
    OriginEncoder origins = page.origins();
    return Arrays.stream(rows)
        .mapToObj(row ->
            new Row(
                page.offset(row),
                page.index(row),
                page.orderTimes().at(row),
                page.offset(row),
                page.parts().receivedUnixNanos(row),
                encoder.record(row).toArray(),
                origins.resource(page.resourceRow(row)),
                origins.scope(page.scopeRow(row))))
        .toList();
  }

  @Override
  public void write(List<Row> rows, Consumer<ByteBuffer> sink) {
    LogRecordView view = new LogRecordView();
    try (RecordRows page = RecordRows.supplier().get()) {
      for (Row row : rows) {
        page.beginAt(row.logOffset(), row.receivedUnixNanos(), (int) row.keyLow());
        page.resource(row.resource());
        page.scope(row.scope());
        page.add(view.wrap(row.item(), 0, row.item().length));
      }
      page.cut((bytes, _, _, _, _) -> sink.accept(bytes));
    }
  }
}
