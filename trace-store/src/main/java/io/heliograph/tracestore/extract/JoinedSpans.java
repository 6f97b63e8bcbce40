package io.heliograph.tracestore.extract;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.ColumnResolver;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowRanks;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.SharedSpanIds;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.tree.SpanParents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A table of traces from a join, each with all its {@link NeededSpans} in consecutive rows, in no
 * particular order. It has the columns of the join's {@link Projection}, which are gathered on
 * first use. Confined to one thread.
 */
public final class JoinedSpans implements ColumnResolver {

  private final ExtractRows rows;
  private final int[] firstRows;
  private final IntFunction<TraceId> traceIds;
  private final long[] starts;

  private final int[] parents;
  private final RowSet visible;
  private final RowSet inRange;
  private final Map<Field, List<Values>> columns = new HashMap<>();
  private double @Nullable [] weights;

  JoinedSpans(ExtractRows rows, int[] firstRows, IntFunction<TraceId> traceIds) {
    this.rows = rows;
    this.firstRows = firstRows;
    this.traceIds = traceIds;
    this.starts = rows.numbers(extract -> extract.starts);

    this.parents = new int[starts.length];
    this.visible = RowSet.all(starts.length);
    this.inRange = rows.counted();
    Arrays.fill(parents, SpanParents.ABSENT);
  }

  /**
   * Copies the whole traces of a page, which have no duplicate spans.
   *
   * @param visible must not be empty
   */
  public static JoinedSpans of(
      SpanPage page, RowSet visible, RowSet inRange, Projection projection) {
    SpanExtract extract = new SpanExtract(page, visible, inRange, projection, true);
    ExtractRows all = new ExtractRows(new SpanExtract[] {extract}, visible.count());
    all.add(0, 0, visible.count());
    long[] ids = extract.traceIds;
    JoinedSpans spans =
        new JoinedSpans(
            all, extract.firstRows, trace -> new TraceId(ids[2 * trace], ids[2 * trace + 1]));
    int[] pageParents = page.parentRows(visible);
    RowRanks ranks = new RowRanks(visible);
    for (int row : visible.toArray()) {
      if (pageParents[row] >= 0) {
        spans.parents[ranks.of(row)] = ranks.of(pageParents[row]);
      }
    }
    return spans;
  }

  /**
   * Finds the parents, and hides the traces in which spans share an ID. Only the whole spans show
   * whether those are duplicates, and which of them is a parent.
   *
   * @return the hidden traces
   */
  public List<TraceId> linkSpans() {
    int spansMax = 1;
    for (int trace = 0; trace < traceCount(); trace++) {
      spansMax = Math.max(spansMax, firstRows[trace + 1] - firstRows[trace]);
    }
    // Without parents only duplicates matter, which also share their start.
    boolean hasParents = rows.hasParents();
    long[] keys = hasParents ? rows.numbers(extract -> extract.spanIds) : starts;
    long[] parentIds = hasParents ? rows.numbers(extract -> extract.parentIds) : new long[0];
    SharedSpanIds table = new SharedSpanIds(keys, spansMax);
    List<TraceId> hidden = new ArrayList<>();
    for (int trace = 0; trace < traceCount(); trace++) {
      RowRange range = new RowRange(firstRows[trace], firstRows[trace + 1]);
      if (table.hasSharedId(range) && (hasParents || sharesIdAndStart(range))) {
        hidden.add(traceId(trace));
        IntStream.range(range.from(), range.to()).forEach(visible::remove);
      } else if (hasParents) {
        for (int row = range.from(); row < range.to(); row++) {
          parents[row] =
              parentIds[row] == 0 ? SpanParents.ABSENT : table.find(parentIds[row], range);
        }
      }
    }
    inRange.and(visible);
    return hidden;
  }

  /** True in doubt. */
  private boolean sharesIdAndStart(RowRange trace) {
    long[] hashes = new long[trace.size()];
    for (int row = trace.from(); row < trace.to(); row++) {
      hashes[row - trace.from()] = spanId(row) + starts[row] * LongMap.MULTIPLIER;
    }
    Arrays.sort(hashes);
    for (int i = 1; i < hashes.length; i++) {
      if (hashes[i] == hashes[i - 1]) {
        return true;
      }
    }
    return false;
  }

  @Override
  public int rowCount() {
    return starts.length;
  }

  /** Omits empty values. */
  @Override
  public List<Values> resolve(Field field) {
    return columns.computeIfAbsent(
        field,
        _ ->
            field.equals(Projection.PARENT_ID)
                ? rows.values(field).stream().map(JoinedSpans::asSpanIds).toList()
                : rows.values(field));
  }

  @Override
  public List<Values> resolveForPresence(Field field) {
    return field.equals(Projection.PARENT_ID) ? rows.values(field) : resolve(field);
  }

  private static Values asSpanIds(Values numbers) {
    LongColumn ids = ((Values.Longs) numbers).column();
    BytesDictionary entries = new BytesDictionary();
    long[] references = new long[ids.count()];
    Arrays.setAll(references, i -> entries.add(new SpanId(ids.at(i)).toBytes()));
    return new Values.Binary(BytesColumn.of(entries, references), ValueType.BYTES, numbers.rows());
  }

  /** A field of which each span has one integer. */
  public LongColumn numbers(Field field) {
    return ((Values.Longs) resolve(field).getFirst()).column();
  }

  /** A field of which each span has one text or binary value. */
  public BytesColumn bytes(Field field) {
    Values values = resolve(field).getFirst();
    return values instanceof Values.Text text ? text.column() : ((Values.Binary) values).column();
  }

  /** The spans to consider: all or none of each trace. Do not modify. */
  public RowSet visible() {
    return visible;
  }

  /** The visible spans in the join's range, unless another shard counts them. Do not modify. */
  public RowSet inRange() {
    return inRange;
  }

  public int traceCount() {
    return firstRows.length - 1;
  }

  /** The first row of a trace; for {@link #traceCount}, the row count. */
  public int firstRow(int trace) {
    return firstRows[trace];
  }

  public TraceId traceId(int trace) {
    return traceIds.apply(trace);
  }

  public long spanId(int row) {
    return rows.spanId(row);
  }

  /** 0 if there is none. Available only for a trace of which all spans are needed. */
  public long parentSpanId(int row) {
    return rows.parentId(row);
  }

  /**
   * The row of each span's parent, or a negative number. Only a trace of which all spans are needed
   * is certain to have parents. Do not modify.
   */
  public int[] parents() {
    return parents;
  }

  /** Unix nanoseconds. */
  public LongColumn starts() {
    return LongColumn.of(starts);
  }

  /** Nanoseconds; must be in the projection. */
  public LongColumn durations() {
    return numbers(SpanField.DURATION.field());
  }

  /** The range of the starts. */
  public TimeRange startRange() {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (long start : starts) {
      first = Math.min(first, start);
      last = Math.max(last, start);
    }
    return TimeRange.closed(first, last);
  }

  /** As {@link SpanPage#samplingWeights}; must be in the projection. */
  public double[] samplingWeights() {
    if (weights == null) {
      List<Values> found = resolve(Projection.WEIGHT);
      weights = found.isEmpty() ? new double[0] : byRow((Values.Doubles) found.getFirst());
    }
    return weights;
  }

  private static double[] byRow(Values.Doubles weights) {
    return Arrays.stream(weights.rows().firstValues(weights.count()))
        .mapToDouble(value -> value == ValueRows.NOTHING ? 1 : weights.column().at(value))
        .toArray();
  }
}
