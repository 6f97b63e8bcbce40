package io.heliograph.query.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogTail;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.call.SubscriptionSteps;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.RecordTail;
import io.heliograph.query.records.line.RecordLabels;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.wire.ByteText;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A live tail of a LogQL query. Serves one call, on its thread. */
public final class LineTail implements AutoCloseable {

  /** A batch with this many lines is sent without waiting for more. */
  private static final int FLUSH_LINES = 1_000;

  private final RecordTail tail;
  private final LogQuery query;
  private final Duration gathering;
  private final InstantSource clock;

  /**
   * @param gathering how long to wait for more lines after the first
   */
  LineTail(RecordTail tail, LogQuery query, Duration gathering, InstantSource clock) {
    this.tail = tail;
    this.query = query;
    this.gathering = gathering;
    this.clock = clock;
  }

  /** The new lines that the query keeps. */
  private static final class MatchedLines {
    final Pipeline pipeline;
    final SearchBudget budget;
    final List<LogqlEntry> lines = new ArrayList<>();
    final List<Warning> warnings = new ArrayList<>();
    long dropped;

    MatchedLines(Pipeline pipeline, SearchBudget budget) {
      this.budget = budget;
      this.pipeline = pipeline;
    }

    void add(LogTail.Arrived arrived, SubscriptionSteps steps) throws InterruptedException {
      dropped += arrived.dropped();
      warnings.addAll(arrived.warnings());
      if (!arrived.batch().entries().isEmpty()) {
        steps.run(() -> match(arrived.batch()));
        budget.release(arrived.batch().sizeBytes());
      }
    }

    private void match(LogBatch batch) {
      List<Labels> streams =
          batch.resources().stream().map(of -> RecordLabels.stream(of.message())).toList();
      for (io.heliograph.logindex.result.LogResultEntry entry : batch.entries()) {
        Bytes scope = batch.scopes().get(entry.scope()).message();
        if (pipeline.process(line(entry, streams.get(entry.resource()), scope))) {
          lines.add(pipeline.entry());
        }
      }
    }
  }

  /**
   * Waits for new lines. The response may be empty.
   *
   * @param budget the search budget for this call
   */
  public TailLogLinesResponse next(Duration timeout, SearchBudget budget, SubscriptionSteps steps)
      throws InterruptedException {
    MatchedLines found =
        new MatchedLines(Pipeline.of(query, new PipelineExecution(budget, clock)), budget);
    found.add(tail.next(timeout, budget), steps);
    if (!found.lines.isEmpty()) {
      gather(found, budget, steps);
    }
    found.lines.sort(Comparator.comparingLong(LogqlEntry::unixNanos));
    QueryLogsResponse.Builder lines = LogqlQueries.lines(found.lines);
    return ApiWarnings.add(TailLogLinesResponse.newBuilder(), found.warnings)
        .addAllLines(lines.getLinesList())
        .addAllStreams(lines.getStreamsList())
        .setDropped(found.dropped)
        .setCursor(cursor())
        .build();
  }

  /** The position after all lines returned so far. */
  public String cursor() {
    return tail.cursor();
  }

  @Override
  public void close() {
    tail.close();
  }

  private void gather(MatchedLines found, SearchBudget budget, SubscriptionSteps steps)
      throws InterruptedException {
    long end = budget.statistics().nanos() + gathering.toNanos();
    long remainingNanos = gathering.toNanos();
    while (remainingNanos > 0 && found.lines.size() < FLUSH_LINES && budget.exceeded().isEmpty()) {
      LogTail.Arrived arrived = tail.next(Duration.ofNanos(remainingNanos), budget);
      found.add(arrived, steps);
      // An empty batch means that the wait timed out.
      remainingNanos = arrived.batch().entries().isEmpty() ? 0 : end - budget.statistics().nanos();
    }
  }

  private static LogLine line(
      io.heliograph.logindex.result.LogResultEntry entry, Labels stream, Bytes scope) {
    return StoredOtlp.read(
        LogRecord.parser(),
        entry.message().toArray(),
        record ->
            new LogLine(
                entry.orderUnixNanos(),
                ByteText.of(record.getBody().getBytesValue().toByteArray())
                    .orElseGet(() -> AttributeNaming.text(record.getBody()))
                    .getBytes(UTF_8),
                stream,
                RecordLabels.own(record, entry.foundSeverity(), scope)));
  }
}
