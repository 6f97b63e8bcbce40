package io.heliograph.upgrade.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.logindex.record.PageRows;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.records.line.RecordLabels;
import io.heliograph.query.records.line.RecordLinePage;
import io.heliograph.retention.LogRuleFilters;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.TraceSet;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Finds the log records that a thinning decision with former rules removes. A record belongs only
 * to the trace in its own field. Immutable.
 */
record FormerDecision(Thinning decision, TextRules rules) implements PageRows {

  private static final String LEVEL = "detected_level";
  private static final int TRACE_ID_BYTES = 2 * Long.BYTES;

  @Override
  public RowSet of(PageReader page, SearchBudget budget) {
    FormerRecords records = new FormerRecords(page, rules, budget);
    RowSet rows = records.within(decision.range(), selected(decision.expired(), records, budget));
    rows.andNot(selected(decision.kept(), records, budget));
    return rows;
  }

  private RowSet selected(Selection selection, FormerRecords records, SearchBudget budget) {
    RecordPage page = records.page();
    RowSet rows =
        RowSet.all(page.rowCount())
            .where(row -> hasTrace(page, row) && selection.hasTrace(hash(page, row)));
    for (Selection.Records some : selection.records()) {
      RowSet matching =
          LogRuleFilters.query(some.filter())
              .map(query -> matching(query, records, budget))
              .orElseGet(() -> records.matching(some.filter()));
      rows.or(matching.where(row -> TraceSet.isSampled(hash(page, row), some.sampleRate())));
    }
    return rows;
  }

  private static boolean hasTrace(RecordPage page, int row) {
    byte[] id = page.sentTraceIds().at(row).toArray();
    return id.length == TRACE_ID_BYTES && !Arrays.equals(id, new byte[TRACE_ID_BYTES]);
  }

  private static long hash(RecordPage page, int row) {
    ByteBuffer id = ByteBuffer.wrap(page.sentTraceIds().at(row).toArray());
    return hasTrace(page, row)
        ? TraceSet.hash(id.getLong(), id.getLong())
        : TraceSet.hash(page.offset(row), page.index(row));
  }

  /** Runs LogQL on lines that have the former level, and show a body of bytes as binary data. */
  private RowSet matching(LogQuery query, FormerRecords records, SearchBudget budget) {
    Filter searches = new Filter.And(LineFilters.searches(query.matchers()));
    LinePage lines = RecordLinePage.of(records.page());
    IntFunction<Labels> attributes =
        LabelColumn.byRow(query.attributeLabels(), lines::metadataLabel);
    // A rule has no stage that reads the clock or a line's time.
    Pipeline pipeline =
        Pipeline.of(query, new PipelineExecution(budget, InstantSource.fixed(Instant.EPOCH)));
    return records
        .matching(FormerSearches.of(searches, rules))
        .where(row ->
            StoredOtlp.read(
                LogRecord.parser(),
                records.message(row),
                sent -> {
                  StoredLabels stored = lines.labels(row);
                  Labels own =
                      stored
                          .metadata()
                          .with(attributes.apply(row))
                          .with(LEVEL, level(sent, records.severity(row)));
                  byte[] line = AttributeNaming.text(sent.getBody()).getBytes(UTF_8);
                  return pipeline.process(new LogLine(0, line, stored.stream(), own));
                }));
  }

  /** The label falls back on the severity text, and an attribute of its name overrides it. */
  private String level(LogRecord sent, long severity) {
    LogRecord known =
        rules == TextRules.V1 && V1Levels.isLaterName(sent.getSeverityText())
            ? sent.toBuilder().clearSeverityText().build()
            : sent;
    return RecordLabels.own(known, (int) severity, Bytes.utf8("")).get(LEVEL);
  }
}
