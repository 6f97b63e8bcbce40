package io.heliograph.query.records.line;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logindex.record.BodiesOfType;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LineTest;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowRanks;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** A record page as a page of lines. Confined to one thread at a time. */
public final class RecordLinePage implements LinePage {

  /**
   * Lines are tested one by one if fewer rows remain than the entry count divided by this value.
   */
  private static final int SPARSE_DIVISOR = 4;

  /** The caches and buffers that one worker reuses for all its pages. */
  static final class Decoders {
    private final RecordLabels labels = new RecordLabels();
    private final BodyText texts = new BodyText();
    private final Map<Requirement, MapPrefilter> prefilters = new HashMap<>();
    private long[] times = {};
  }

  private final RecordPage page;
  private final int partition;
  private final IntToLongFunction weights;
  private final TimeRange timeBounds;
  private final Decoders decoders;
  private final LabelColumns columns;

  private @Nullable Bodies strings;
  private @Nullable Bodies maps;

  /** The bodies of one type. */
  private static final class Bodies {
    final BodiesOfType all;
    final BytesColumn column;
    private final RowRanks ranks;

    Bodies(BodiesOfType all) {
      this.all = all;
      this.column = all.column();
      this.ranks = new RowRanks(all.rows());
    }

    int entry(int row) {
      int rank = ranks.of(row);
      return rank == RowRanks.ABSENT ? BodiesOfType.NONE : column.entryOf(rank);
    }
  }

  /**
   * @param partition the log partition that the records came from
   * @param timeBounds contains the times of all records
   */
  RecordLinePage(
      RecordPage page,
      int partition,
      TimeRange timeBounds,
      IntToLongFunction weights,
      Decoders decoders) {
    this.page = page;
    this.partition = partition;
    this.timeBounds = timeBounds;
    this.weights = weights;
    this.decoders = decoders;
    this.columns = new LabelColumns(page, decoders.labels);
  }

  /** The lines of a page, for a reader that does not compare their positions. */
  public static LinePage of(RecordPage page) {
    return new RecordLinePage(page, 0, TimeRange.ALL, _ -> 1, new Decoders());
  }

  @Override
  public TimeRange timeBounds() {
    return timeBounds;
  }

  @Override
  public long[] times(RowSet rows) {
    if (decoders.times.length < rows.size()) {
      decoders.times = new long[rows.size()];
    }
    page.orderTimes().read(rows, decoders.times);
    return decoders.times;
  }

  @Override
  public LinePosition position(int row) {
    return new LinePosition(
        page.orderTimes().at(row), partition, page.offset(row), page.index(row));
  }

  @Override
  public long weight(int row) {
    return weights.applyAsLong(row);
  }

  @Override
  public LabelColumn streamLabel(String name) {
    return columns.stream(name);
  }

  @Override
  public boolean isInEveryStream(String name) {
    return name.equals(RecordLabels.SERVICE);
  }

  @Override
  public LabelColumn metadataLabel(String name) {
    return columns.metadata(name);
  }

  @Override
  public void splitByAllLabels(GroupNumbers groups) {
    columns.splitByAll(groups);
  }

  @Override
  public StoredLabels labels(int row) {
    return new StoredLabels(decoders.labels.stream(page, row), decoders.labels.own(page, row));
  }

  private Bodies strings() {
    if (strings == null) {
      strings = new Bodies(page.stringBodies());
    }
    return strings;
  }

  private Bodies maps() {
    if (maps == null) {
      maps = new Bodies(page.mapBodies());
    }
    return maps;
  }

  /** The line of a row whose body is not a string. */
  private ByteOutput render(int row) {
    int entry = maps().entry(row);
    BytesColumn column = maps().column;
    return entry == BodiesOfType.NONE
        ? decoders.texts.render(page, row)
        : decoders.texts.renderMap(column.dataOf(entry), column.start(entry), column.length(entry));
  }

  @Override
  public void readLine(int row, LineSink sink) {
    BytesColumn column = strings().column;
    int entry = strings().entry(row);
    if (entry == BodiesOfType.NONE) {
      ByteOutput line = render(row);
      sink.line(line.array(), 0, line.length());
    } else {
      sink.line(column.dataOf(entry), column.start(entry), column.end(entry));
    }
  }

  @Override
  public int lineSizeBytes(int row) {
    int entry = strings().entry(row);
    return entry == BodiesOfType.NONE ? render(row).length() : strings().column.length(entry);
  }

  @Override
  public boolean mayContain(Requirement.Text text) {
    return page.canMatch(LineFilters.pagesWith(text));
  }

  @Override
  public RowSet matchingLines(RowSet among, LineTest test) {
    return lines(among, test, row -> passesRendered(row, test));
  }

  /** The caller reads the candidates' lines, so rendering them here would do it twice. */
  @Override
  public RowSet candidateLines(RowSet among, LineTest test) {
    return lines(among, test, _ -> true);
  }

  /**
   * @param other tests a row whose body is not a string, and that the prefilter cannot rule out
   */
  private RowSet lines(RowSet among, LineTest test, IntPredicate other) {
    RowSet others = among.copy();
    others.andNot(strings().all.rows());
    RowSet found = matchingStrings(among, test);
    if (!others.isEmpty()) {
      MapPrefilter prefilter =
          decoders.prefilters.computeIfAbsent(test.requirement(), MapPrefilter::new);
      if (!prefilter.mayMatch(page)) {
        others.andNot(page.mapRows());
      }
      found.or(others.where(row -> mayPass(row, prefilter) && other.test(row)));
    }
    return found;
  }

  private RowSet matchingStrings(RowSet among, LineTest test) {
    Bodies bodies = strings();
    BytesColumn column = bodies.column;
    if (among.count() < column.entryCount() / SPARSE_DIVISOR) {
      return among.where(row -> {
        int entry = bodies.entry(row);
        return entry != BodiesOfType.NONE
            && test.line().matches(column.dataOf(entry), column.start(entry), column.end(entry));
      });
    }
    RowSet found = bodies.all.rowsOf(test.column().apply(column));
    found.and(among);
    return found;
  }

  private boolean mayPass(int row, MapPrefilter prefilter) {
    int entry = maps().entry(row);
    BytesColumn column = maps().column;
    return entry == BodiesOfType.NONE
        || prefilter.mayMatch(column.dataOf(entry), column.start(entry), column.end(entry));
  }

  private boolean passesRendered(int row, LineTest test) {
    ByteOutput line = render(row);
    return test.line().matches(line.array(), 0, line.length());
  }
}
