package io.heliograph.retention;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.PreviewRetentionRequest;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the records that rules match with those that the same LogQL queries find. */
class LogRuleRandomizedTest {

  private static final int RECORDS = 120;
  private static final List<String> KEYS =
      List.of(
          "status",
          "http.code",
          "http_code",
          "http",
          "level",
          "detected_level",
          "service.name",
          "service_name",
          "severity_text");
  private static final List<String> LABELS =
      List.of(
          "status",
          "status_extracted",
          "http_code",
          "detected_level",
          "service_name",
          "severity_text",
          "severity_number",
          "scope_name",
          "trace_id");
  private static final List<String> TEXTS =
      List.of("", "200", "0.5", "true", "debug", "first\nline");
  private static final List<String> REGEXES =
      List.of("^$", "2..", ".+", "(?i)DEBUG", "0.5|true", "t.l");

  private final RandomGenerator random = Seeds.random("LogRuleRandomizedTest");

  @Test
  @Tag("slow")
  void rule_matchesWhatItsQueryFinds(@TempDir Path directory) throws InterruptedException {
    int selective = 0;
    int rounds = Rounds.of(6, 60);
    for (int round = 0; round < rounds; round++) {
      try (RetentionCluster cluster = new RetentionCluster(directory.resolve("" + round), 1)) {
        cluster.servers().send(0, Signal.LOGS, TENANT, records(cluster.clock.unixNanos()));
        cluster.advance(Duration.ofDays(1));
        List<String> usable = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
          String query = query();
          int found = found(cluster, query).size();
          assertThat(previewed(cluster, query)).as(query).isEqualTo(found);
          if (found > 0 && found < RECORDS) {
            usable.add(query);
          }
        }
        selective += usable.size();
        checkThinning(cluster, usable.getFirst(), usable.getLast());
      }
    }
    assertThat(selective).isGreaterThan(10 * rounds);
  }

  private static void checkThinning(RetentionCluster cluster, String shorter, String longer)
      throws InterruptedException {
    Set<Long> kept = found(cluster, longer);
    Set<Long> remaining =
        Sets.union(kept, Sets.difference(cluster.records(), found(cluster, shorter)));
    cluster.save("shorter", "logs", shorter, "1d");
    cluster.save("longer", "logs", longer, "30d");

    cluster.pass(RetentionCluster.DELAY);
    assertThat(cluster.records()).as(shorter).isEqualTo(remaining);
    cluster.pass(RetentionCluster.LOGS);
    assertThat(cluster.records()).as(longer).isEqualTo(kept);
  }

  private static Set<Long> found(RetentionCluster cluster, String query) {
    var request = QueryLogsRequest.newBuilder().setQuery(query).setLimit(RECORDS);
    Set<Long> ids = new HashSet<>();
    LogServiceGrpc.newBlockingStub(cluster.servers().front().channel())
        .queryLogs(request.build())
        .forEachRemaining(response ->
            response
                .getLinesList()
                .forEach(line -> ids.add(Long.parseLong(line.getMetadataOrThrow("span_id"), 16))));
    return ids;
  }

  private static long previewed(RetentionCluster cluster, String query) {
    var request = PreviewRetentionRequest.newBuilder();
    request.addChangesBuilder().getRuleBuilder().setSignal("logs").setFilter(query).setPeriod("2d");
    return cluster
        .api()
        .previewRetention(request.build())
        .getEffects(0)
        .getShortenedPerDay()
        .getItemCount();
  }

  private String query() {
    String selector = random.nextBoolean() ? "service_name=~`.+`" : matcher();
    return Stream.generate(this::stage)
        .limit(random.nextInt(3))
        .collect(Collectors.joining(" ", "{" + selector + "} ", ""));
  }

  private String stage() {
    return switch (random.nextInt(6)) {
      case 0 -> pick(List.of("|= ", "!= ")) + quoted(TEXTS);
      case 1 -> pick(List.of("|~ ", "!~ ")) + quoted(REGEXES);
      case 2 ->
          pick(List.of("|~ `\\Qfirst`", "|> `<_>bug`", "| status > 1", "!= ip(`10.0.0.0/8`)"));
      case 3 -> "| " + matcher() + " or " + matcher();
      default -> "| " + matcher();
    };
  }

  private String matcher() {
    String operator = pick(List.of("=", "!=", "=~", "!~"));
    return pick(LABELS) + operator + quoted(operator.endsWith("~") ? REGEXES : TEXTS);
  }

  private String quoted(List<String> texts) {
    return '"' + pick(texts).replace("\n", "\\n") + '"';
  }

  private LogsData records(long unixNanos) {
    LogsData.Builder request = LogsData.newBuilder();
    for (int id = 1; id <= RECORDS; id++) {
      LogRecord.Builder record =
          Items.record(id, random.nextInt(2), unixNanos, false)
              .setSeverityNumberValue(pick(List.of(0, 5, 9)))
              .setSeverityText(pick(TEXTS))
              .setBody(value())
              .addAllAttributes(attributes(4));
      var resource = request.addResourceLogsBuilder();
      resource.getResourceBuilder().addAllAttributes(attributes(3));
      resource
          .addScopeLogsBuilder()
          .addLogRecords(random.nextInt(10) == 0 ? record.clearBody() : record)
          .getScopeBuilder()
          .setName(pick(TEXTS))
          .addAllAttributes(attributes(2));
    }
    return request.build();
  }

  private List<KeyValue> attributes(int bound) {
    return Stream.generate(() -> pair(pick(KEYS))).limit(random.nextInt(bound)).toList();
  }

  private KeyValue pair(String key) {
    return KeyValue.newBuilder().setKey(key).setValue(value()).build();
  }

  private AnyValue.Builder value() {
    AnyValue.Builder value = AnyValue.newBuilder();
    return switch (random.nextInt(12)) {
      case 0 -> value;
      case 1 -> value.setIntValue(200);
      case 2 -> value.setDoubleValue(pick(List.of(0.5, 200.0, Double.NaN)));
      case 3 -> value.setBoolValue(true);
      case 4 -> value.setBytesValue(ByteString.copyFromUtf8(pick(TEXTS)));
      case 5 -> value.setArrayValue(ArrayValue.newBuilder().addValues(value()));
      case 6 -> value.setKvlistValue(KeyValueList.newBuilder().addValues(pair("code")));
      default -> value.setStringValue(pick(TEXTS));
    };
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
