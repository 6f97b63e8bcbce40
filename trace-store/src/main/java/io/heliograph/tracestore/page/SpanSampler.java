package io.heliograph.tracestore.page;

import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.sample.Importance;
import io.heliograph.storage.sample.Inclusion;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.sample.Sampler;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.trace.SpanView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Samples spans by trace, and favours failed, slow, large and unusual traces. Stateless. */
public final class SpanSampler implements Sampler {

  public static final SpanSampler INSTANCE = new SpanSampler();

  private static final double FAILURE_SHARE = 1;
  private static final double DURATION_SHARE = 0.4;
  private static final double RARITY_SHARE = 0.4;

  /**
   * Failed requests have a share of their own, because a quarter of all traces can have some failed
   * span. If a tenth of the roots fail, each gets the factor 30. In an outage, each gets 3.
   */
  private static final double FAILED_ROOT_SHARE = 3;

  /** A larger trace gets a boost even if it fills its page, where shares cannot favour it. */
  private static final double LARGE_SPANS = 64;

  private static final double LARGE_FACTOR_MAX = 4;

  private SpanSampler() {}

  /** The index has only the second half of an ID, so a lookup can give no more than that. */
  public static long unit(TraceId id) {
    return Inclusion.unit(id.low());
  }

  /** See {@link Sample#weights}. */
  public static Optional<long[]> weights(Sample sample, SpanPage page) {
    return sample.weights(page.reader());
  }

  @Override
  public boolean hasTraces() {
    return true;
  }

  @Override
  public long[] units(PageReader page) {
    TraceRows traces = TraceRows.of(page);
    long[] units = new long[page.rowCount()];
    for (int trace = 0; trace < traces.count(); trace++) {
      RowRange rows = traces.rows(trace);
      Arrays.fill(units, rows.from(), rows.to(), unit(traces.id(trace)));
    }
    return units;
  }

  /*
   * A trace costs its spans. For a given cost, a sum has the least variance if each trace's
   * probability is proportional to its part of the sum, divided by the root of its cost.
   */
  @Override
  public byte[] boosts(PageReader columns) {
    SpanPage page = new SpanPage(columns);
    TraceRows traces = page.traces();
    int[] sizes = new int[traces.count()];
    Arrays.setAll(sizes, trace -> traces.rows(trace).size());
    RowSet errors =
        page.statuses().between(SpanPageBuilder.STATUS_ERROR, SpanPageBuilder.STATUS_ERROR);
    long[] durations = page.durations().toArray();
    int[] serviceOfResource = page.services().entryCodes();
    int[] services = page.resources().toInts();
    Arrays.setAll(services, row -> serviceOfResource[services[row]]);
    int[] names = page.names().entryCodes();
    double[] serviceRarity = rarities(services, page.services().entryCount());
    double[] nameRarity = rarities(names, page.names().entryCount());

    double[] failures = new double[sizes.length];
    long[] longest = new long[sizes.length];
    double[] rarity = new double[sizes.length];
    boolean[] isFailed = new boolean[sizes.length];
    for (int trace = 0, row = 0; trace < sizes.length; trace++) {
      for (int end = row + sizes[trace]; row < end; row++) {
        failures[trace] += errors.contains(row) ? 1 : 0;
        isFailed[trace] |= errors.contains(row) && page.isRoot(row);
        longest[trace] = Math.max(longest[trace], durations[row]);
        rarity[trace] += serviceRarity[services[row]] + nameRarity[names[row]];
      }
    }
    Importance importance = new Importance(sizes);
    importance.favour(FAILURE_SHARE, trace -> failures[trace] / Math.sqrt(sizes[trace]));
    importance.favour(DURATION_SHARE, trace -> longest[trace] / Math.sqrt(sizes[trace]));
    importance.favour(RARITY_SHARE, trace -> rarity[trace] / Math.sqrt(sizes[trace]));
    double failedSpans =
        IntStream.range(0, sizes.length).map(trace -> isFailed[trace] ? sizes[trace] : 0).sum();
    byte[] boosts = new byte[page.rowCount()];
    for (int trace = 0; trace < sizes.length; trace++) {
      importance.atLeast(trace, Math.min(LARGE_FACTOR_MAX, Math.sqrt(sizes[trace] / LARGE_SPANS)));
      importance.atLeast(
          trace, isFailed[trace] ? FAILED_ROOT_SHARE * page.rowCount() / failedSpans : 0);
      RowRange rows = traces.rows(trace);
      Arrays.fill(
          boosts, rows.from(), rows.to(), importance.boost(trace, Inclusion.TRACE_BOOST_MAX));
    }
    return boosts;
  }

  private static double[] rarities(int[] groupOfRow, int groups) {
    return Arrays.stream(Importance.count(groupOfRow, groups)).mapToDouble(n -> 1.0 / n).toArray();
  }

  @Override
  public List<Row> copy(PageReader columns, int[] rows) {
    return copy(columns, rows, UnaryOperator.identity());
  }

  /**
   * @param interner may replace a resource or a scope with an equal array
   */
  static List<Row> copy(PageReader columns, int[] rows, UnaryOperator<byte[]> interner) {
    SpanPage page = new SpanPage(columns);
    WireWriter encoded = new WireWriter();
    SpanEncoder encoder = SpanEncoder.ofCopies(page, encoded, SpanParts.ALL);
    OriginEncoder origins = page.origins();
    List<Row> copies = new ArrayList<>(rows.length);
    int trace = 0;
    for (int row : rows) {
      while (page.traces().rows(trace).to() <= row) {
        trace++;
      }
      TraceId id = page.traces().id(trace);
      encoded.reset();
      encoder.write(id.toBytes().unsafeArray(), row, OtlpTag.ScopeItems.ITEMS);
      copies.add(
          new Row(
              id.high(),
              id.low(),
              page.starts().at(row),
              page.logOffsets().at(row),
              /* receivedUnixNanos= */ 0,
              encoded.toByteArray(),
              interner.apply(origins.resource((int) page.resources().at(row))),
              interner.apply(origins.scope((int) page.scopes().at(row)))));
    }
    return copies;
  }

  @Override
  public void write(List<Row> rows, Consumer<ByteBuffer> sink) {
    try (SpanPageBuilder builder = new SpanPageBuilder(PageOptions.LIVE)) {
      var _ = build(rows, builder, () -> false);
      sink.accept(builder.encode());
    }
  }

  /**
   * Fills and finishes a page. The copied rows of each trace must be consecutive.
   *
   * @return the number of rows that the page has taken
   */
  static int build(List<Row> rows, SpanPageBuilder builder, BooleanSupplier isFull) {
    WireCursor cursor = new WireCursor();
    SpanView view = new SpanView();
    boolean isLast = rows.isEmpty();
    for (int i = 0; !isLast; i++) {
      Row row = rows.get(i);
      boolean isSpan = cursor.reset(row.item(), 0, row.item().length).nextField();
      assert isSpan : "an encoded span has a tag";
      builder.add(
          view.wrap(cursor.array(), cursor.offset(), cursor.length()),
          row.resource(),
          row.scope(),
          row.logOffset());
      isLast = i + 1 == rows.size() || isFull.getAsBoolean();
      if (isLast || !id(row).equals(id(rows.get(i + 1)))) {
        builder.endTrace(id(row));
      }
    }
    builder.finish();
    return builder.rowCount();
  }

  static TraceId id(Row row) {
    return new TraceId(row.keyHigh(), row.keyLow());
  }
}
