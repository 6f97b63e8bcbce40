package io.heliograph.upgrade.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logindex.record.RecordRows;
import io.heliograph.logindex.search.RecordThinning;
import io.heliograph.retention.LogRuleFilters;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.otlp.OtlpValues;
import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A replayed thinning decision removes the records that it removed in the release that wrote it.
 */
final class ReplayedDecisionTest {

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

  /** The last bytes of a decision of release 064b7a6, of release 6fe9f85, and of today. */
  private static final List<String> ENDINGS = List.of("", "02", "0205");

  @ParameterizedTest
  @CsvSource({
    "timeout,     failed\\nTimeout,        false, true,  true",
    "ref*ed,      failed\\nRefused,        false, true,  true",
    "body.qty:5,  side=buy|qty=5,          false, true,  true",
    "54=1,        34=54|1=DESK,            true,  false, false",
    "b\\\\nc,     a\\nb\\nc,               false, true,  true",
    "level:warn,  W/Orders( 4411): low,    false, true,  true",
    "level:info,  LOG_ERROR INFO no stock, true,  false, false",
    "Börse,       B\\u00f6rse,             false, false, true",
    "*örse,       B\\u00f6rse,             false, false, true",
    "*örse,       Börse,                   true,  true,  true",
    "trace:" + TRACE + ", trace_id=" + TRACE + ", false, false, true",
  })
  void search_isTranslatedAndEvaluatedByTheRulesOfTheWriter(
      String search, String body, boolean first, boolean second, boolean current) {
    assertThat(removed(rule("{__search__=\"" + search + "\"}"), line(body)))
        .containsExactly(first, second, current);
  }

  @ParameterizedTest
  @CsvSource({
    "debug, '',   DEBU[0007] picked, false, true",
    "debug, DEBU, picked,            false, true",
    "debug, debug, picked,           true,  true",
    "fatal, '',   {\"level\":60},    true,  false",
  })
  void detectedLevel_isThatOfTheWriter(
      String level, String severityText, String body, boolean first, boolean later) {
    Selection rule = rule("{service_name=~\".+\"} | detected_level=\"" + level + "\"");

    assertThat(removed(rule, line(body).setSeverityText(severityText)))
        .containsExactly(first, later, later);
  }

  @Test
  void lineFilter_readsTheTextInBytesOnlyByTheCurrentRules() {
    Selection rule = rule("{service_name=~\".+\"} |= \"rejected\"");
    AnyValue.Builder bytes =
        AnyValue.newBuilder().setBytesValue(ByteString.copyFromUtf8("rejected"));

    assertThat(removed(rule, line("").setBody(bytes))).containsExactly(false, false, true);
    assertThat(removed(rule, line("rejected"))).containsExactly(true, true, true);
  }

  @Test
  void record_isInTheTraceOfItsLineOnlyByTheCurrentRules() {
    Selection traces = new Selection(TraceSet.EMPTY, 1, List.of());

    assertThat(removed(traces, line("trace_id=" + TRACE))).containsExactly(false, false, true);
    assertThat(removed(traces, line("").setTraceId(ByteString.fromHex(TRACE))))
        .containsExactly(true, true, true);
  }

  private static Selection rule(String logql) {
    return new Selection(
        TraceSet.EMPTY, 0, List.of(new Selection.Records(LogRuleFilters.of(logql), 1)));
  }

  private static LogRecord.Builder line(String body) {
    return LogRecord.newBuilder().setTimeUnixNano(1).setBody(OtlpValues.text(body));
  }

  /** Whether the record is removed by a decision with each of the endings. */
  private static List<Boolean> removed(Selection expired, LogRecord.Builder sent) {
    byte[] message = sent.build().toByteArray();
    try (RecordRows rows = RecordRows.create();
        SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), () -> 0)) {
      rows.beginAt(0, 1, 0);
      rows.add(new LogRecordView().wrap(message, 0, message.length));
      PageReader page = rows.snapshot().getFirst().page();
      return ENDINGS.stream()
          .map(
              ending -> RecordThinning.of(decision(expired, ending), LogRuleFilters::compile, 1, 1))
          .map(edit -> edit.deleted(page, budget).contains(0))
          .toList();
    }
  }

  private static Thinning decision(Selection expired, String ending) {
    Selection none = new Selection(TraceSet.EMPTY, 0, List.of());
    ByteOutput current = new ByteOutput(64);
    new Thinning(0, 1, Duration.ofDays(1), TimeRange.ALL, expired, none).encode(current);
    String bytes = HexFormat.of().formatHex(current.toByteArray());
    assertThat(bytes).endsWith(ENDINGS.getLast());
    return Thinning.decode(
        new ByteInput(HexFormat.of().parseHex(bytes.replaceFirst("0205$", ending))));
  }
}
