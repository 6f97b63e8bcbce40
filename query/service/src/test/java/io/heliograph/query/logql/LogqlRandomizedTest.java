package io.heliograph.query.logql;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logql.pipeline.Execution;
import io.heliograph.logql.pipeline.LineSearch;
import io.heliograph.logql.pipeline.LogEntry;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the index leaves out for a LogQL query is nothing that the query would have kept: its answer
 * is the same as that of the language alone, given every line.
 */
class LogqlRandomizedTest {

  private static final String[] KEYS = {"http.method", "http_method", "a-b", "x", "service.name"};
  private static final String[] TEXTS = {
    "GET", "1", "1.5", "true", "[\"GET\"]", "connection reset"
  };
  private static final String[] LABELS = {
    "http_method", "a_b", "x", "service_name", "detected_level", "severity_text", "scope_name",
  };
  private static final String[] VALUES = {
    "GET",
    "1",
    "1.5",
    "true",
    "[\"GET\"]",
    "connection reset",
    "error",
    "unknown",
    "",
    "unknown_service",
    "GET|1",
    "G.*",
    ".+",
  };
  private static final int ROUNDS = 10;
  private static final int QUERIES = 30;

  private final SplittableRandom random = Seeds.random("LogqlRandomizedTest");
  private long records;

  @TempDir private Path directory;

  @Test
  void answers_areThoseOfTheLanguageGivenEveryLine() {
    try (QueryFixture fixture = new QueryFixture(directory)) {
      LogServiceBlockingStub api = fixture.stub(LogServiceBlockingStub.class);
      for (int round = 0; round < ROUNDS; round++) {
        fixture.send(Signal.LOGS, QueryFixture.TENANT, request());
        fixture.clock.advance(Duration.ofSeconds(random.nextInt(40)));
        fixture.tick();
        List<LogLine> all = query(api, "{}").stream().map(LogqlRandomizedTest::line).toList();
        assertThat(all).hasSize((int) records);
        for (int i = 0; i < QUERIES; i++) {
          String text = query();
          List<LogEntry> expected = expected(text, all);
          assertThat(query(api, text)).as(text).isEqualTo(expected);
          assertThat(api.getLogPatterns(patterns(text)).getTotal())
              .as(text)
              .isEqualTo(expected.size());
        }
      }
    }
  }

  private static GetLogPatternsRequest patterns(String text) {
    return GetLogPatternsRequest.newBuilder().setLogql(text).build();
  }

  private static List<LogEntry> query(LogServiceBlockingStub api, String text) {
    List<LogEntry> entries = new ArrayList<>();
    api.queryLogs(QueryLogsRequest.newBuilder().setQuery(text).setLimit(10_000).build())
        .forEachRemaining(
            part -> part.getLinesList().forEach(line -> entries.add(entry(part, line))));
    return entries;
  }

  private static LogEntry entry(QueryLogsResponse part, QueriedLine line) {
    return new LogEntry(
        line.getTimeUnixNano(),
        line.getLine(),
        Labels.of(part.getStreams(line.getStreamIndex()).getLabelsMap()),
        Labels.of(line.getMetadataMap()),
        line.getParsedMap());
  }

  private static LogLine line(LogEntry entry) {
    return new LogLine(
        entry.unixNanos(),
        entry.line().getBytes(StandardCharsets.UTF_8),
        entry.stream(),
        entry.metadata());
  }

  private static List<LogEntry> expected(String text, List<LogLine> all) {
    LogSource everything =
        (request, sink) -> {
          for (LogLine line : all) {
            if (!sink.accept(line)) {
              return;
            }
          }
        };
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime)) {
      return new LineSearch(Parser.parseLogQuery(text), 0, Long.MAX_VALUE, true, 10_000)
          .run(everything, new Execution(budget, InstantSource.system()));
    }
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String query() {
    StringBuilder query = new StringBuilder("{");
    for (int i = random.nextInt(3); i > 0; i--) {
      query.append(condition()).append(i > 1 ? ", " : "");
    }
    query.append("}");
    for (int i = random.nextInt(3); i > 0; i--) {
      query.append(
          switch (random.nextInt(4)) {
            case 0 -> " | " + condition() + one(" or ", " and ") + condition();
            case 1 -> " " + one("|~", "!~") + " `" + one("re.et", "^GET", "[0-9]", "\"x\"") + "`";
            default ->
                " " + one("|=", "!=") + " `" + one("reset", "GET", "1", "", "x", "\":") + "`";
          });
    }
    return query.toString();
  }

  private String condition() {
    String comparison = one("=", "=", "!=", "=~", "!~");
    String value = one(VALUES);
    return one(LABELS)
        + comparison
        + "`"
        + (comparison.endsWith("~") ? value.replace("[", "\\[") : value)
        + "`";
  }

  private LogsData request() {
    LogsData.Builder request = LogsData.newBuilder();
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      ScopeLogs.Builder scope = ScopeLogs.newBuilder();
      for (int j = random.nextInt(1, 12); j > 0; j--) {
        scope.addLogRecords(record());
      }
      request.addResourceLogs(
          ResourceLogs.newBuilder()
              .setResource(Resource.newBuilder().addAllAttributes(attributes()))
              .addScopeLogs(scope));
    }
    return request.build();
  }

  private LogRecord record() {
    records++;
    LogRecord.Builder record =
        LogRecord.newBuilder()
            .setTimeUnixNano(Telemetry.START_UNIX_NANOS + records)
            .setSeverityNumberValue(random.nextBoolean() ? 0 : random.nextInt(25))
            .setSeverityText(one("", "ERROR", "odd"))
            .setBody(value(2))
            .addAllAttributes(attributes());
    if (random.nextBoolean()) {
      record.setTraceId(Telemetry.traceId(random.nextInt(3)));
    }
    return record.build();
  }

  private List<KeyValue> attributes() {
    List<KeyValue> attributes = new ArrayList<>();
    for (String key : KEYS) {
      if (random.nextInt(3) == 0) {
        attributes.add(KeyValue.newBuilder().setKey(key).setValue(value(1)).build());
      }
    }
    return attributes;
  }

  private AnyValue value(int depth) {
    AnyValue.Builder value = AnyValue.newBuilder();
    return switch (random.nextInt(depth > 0 ? 9 : 6)) {
      case 0 -> value.setIntValue(random.nextInt(3)).build();
      case 1 -> value.setDoubleValue(random.nextInt(4) / 2.0).build();
      case 2 -> value.setBoolValue(random.nextBoolean()).build();
      case 6 -> value.setArrayValue(ArrayValue.newBuilder().addValues(value(depth - 1))).build();
      case 7 ->
          value
              .setKvlistValue(
                  KeyValueList.newBuilder()
                      .addValues(KeyValue.newBuilder().setKey("x").setValue(value(depth - 1))))
              .build();
      case 8 -> value.setBytesValue(ByteString.copyFromUtf8("GET")).build();
      default -> value.setStringValue(one(TEXTS)).build();
    };
  }
}
