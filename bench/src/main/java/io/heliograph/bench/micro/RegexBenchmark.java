package io.heliograph.bench.micro;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.data.TelemetryGenerator;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.ColumnResolver;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.wire.Slice;
import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogWalker;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Measures matching a regular expression against the bodies in a page of log records. */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class RegexBenchmark {

  private static final int PAGE_RECORDS = 4_096;

  private static final ColumnKey BODIES = ColumnKey.intrinsic("body");

  /**
   * Expressions, classified by the literals available for a substring search. Each may match
   * anywhere in a body.
   */
  public enum Expression {
    /** Starts with a rare literal. */
    TEXT_FIRST("garbage collection [0-9a-f]+ paused"),
    /** Contains a rare literal after the start. */
    TEXT_INSIDE("[0-9a-f]{4,} lags by \\d+"),
    /** Contains a rare literal and ignores case. */
    TEXT_FOLDED("(?i)[0-9a-f]{4,} LAGS BY \\d+"),
    /** Contains a frequent literal. */
    TEXT_FREQUENT("\\d{3} ms"),
    /** Contains no required literal. */
    NO_TEXT("\\d{3} ?(?:ms|us)");

    final String pattern;

    Expression(String pattern) {
      this.pattern = "(?s:.*)(?:" + pattern + ")(?s:.*)";
    }
  }

  @Param Expression expression = Expression.NO_TEXT;

  private final SearchBudget budget =
      SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), System::nanoTime);
  private final PageBuilder builder = new PageBuilder(PageOptions.LIVE);
  private Bodies bodies = new Bodies(builder.snapshot().bytes(BODIES));
  private PageFilter filter = PageFilter.compile(Filter.ALL);

  /** A page that has bodies and nothing else. */
  private record Bodies(BytesColumn column) implements ColumnResolver {
    @Override
    public int rowCount() {
      return column.count();
    }

    @Override
    public List<Values> resolve(Field field) {
      return List.of(new Values.Text(column, ValueRows.identity()));
    }
  }

  private void addBody(LogRecordView logRecord) {
    Slice body = logRecord.body().content();
    builder.adaptive(BODIES).add(body.array(), body.offset(), body.length());
    builder.endRow();
  }

  @Setup
  public void collect() {
    LogWalker walker = new LogWalker();
    for (byte[] request : TelemetryGenerator.requests(Signal.LOGS, PAGE_RECORDS)) {
      walker.walk(request, 0, request.length, this::addBody);
    }
    bodies = new Bodies(builder.snapshot().bytes(BODIES));
    filter = PageFilter.compile(new Filter.Regex(Field.intrinsic("body"), expression.pattern));
  }

  @TearDown
  public void close() {
    budget.close();
    builder.close();
  }

  @Benchmark
  public int match(Handled handled) {
    BytesColumn column = bodies.column();
    handled.items += column.count();
    handled.bytes += column.end(column.entryCount() - 1);
    return filter.evaluate(bodies, budget).count();
  }
}
