package io.heliograph.query.logql;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Line filters skip pages, and still find every part of the line of any type of body. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LineFilterIndexRandomizedTest {

  private static final int PAGES = 5;
  private static final int PAGE_ROWS = 25;
  private static final String LETTERS = "ghijklmnopqrstuvwxyzKS0123456789_-. \"\\\n\t\b\u001bжЖ注";

  private final SplittableRandom random = Seeds.random("LineFilterIndexRandomizedTest");
  private QueryFixture fixture;
  private LogServiceBlockingStub api;
  private List<String> lines;

  @BeforeAll
  void sendPages(@TempDir Path directory) {
    fixture = new QueryFixture(directory);
    api = fixture.stub(LogServiceBlockingStub.class);
    long time = Telemetry.START_UNIX_NANOS;
    for (int page = 0; page < PAGES; page++) {
      LogsData.Builder request = LogsData.newBuilder();
      ScopeLogs.Builder records = request.addResourceLogsBuilder().addScopeLogsBuilder();
      for (int row = 0; row < PAGE_ROWS; row++) {
        records.addLogRecordsBuilder().setTimeUnixNano(time++).setBody(value(2));
      }
      if (page == 1) {
        AnyValue.Builder rare =
            records.addLogRecordsBuilder().setTimeUnixNano(time++).getBodyBuilder();
        rare.getKvlistValueBuilder()
            .addValuesBuilder()
            .setKey("basketNumber")
            .getValueBuilder()
            .setIntValue(9_837_492_015L);
      }
      fixture.send(Signal.LOGS, QueryFixture.TENANT, request.build());
      fixture.tick();
      fixture.clock.advance(Duration.ofMinutes(1));
      fixture.tick();
    }
    lines = lines("");
    assertThat(lines).hasSize(PAGES * PAGE_ROWS + 1);
  }

  @AfterAll
  void close() {
    fixture.close();
  }

  private AnyValue value(int depth) {
    AnyValue.Builder value = AnyValue.newBuilder();
    switch (random.nextInt(depth > 0 ? 10 : 7)) {
      case 0 -> value.setIntValue(random.nextLong() >> random.nextInt(50));
      case 1, 2 ->
          value.setDoubleValue(random.nextDouble(-1, 1) * Math.pow(10, random.nextInt(-6, 10)));
      case 3 -> value.setBytesValue(ByteString.copyFromUtf8(text()));
      case 4 -> {
        if (random.nextInt(4) == 0) {
          value.setDoubleValue(Double.NEGATIVE_INFINITY);
        } else {
          value.setBoolValue(random.nextBoolean());
        }
      }
      case 7 -> value.getArrayValueBuilder().addValues(value(depth - 1)).addValues(value(0));
      case 8, 9 ->
          value
              .getKvlistValueBuilder()
              .addValuesBuilder()
              .setKey(text())
              .setValue(value(depth - 1));
      default -> value.setStringValue(text());
    }
    return value.build();
  }

  private String text() {
    return random
        .ints(random.nextInt(1, 25), 0, LETTERS.length())
        .mapToObj(at -> LETTERS.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  private List<QueryLogsResponse> query(String stages) {
    List<QueryLogsResponse> parts = new ArrayList<>();
    api.queryLogs(QueryLogsRequest.newBuilder().setQuery("{} " + stages).setLimit(1_000).build())
        .forEachRemaining(parts::add);
    return parts;
  }

  private List<String> lines(String stages) {
    return query(stages).stream()
        .flatMap(part -> part.getLinesList().stream())
        .map(QueriedLine::getLine)
        .toList();
  }

  private String part() {
    String line = lines.get(random.nextInt(lines.size()));
    int length = Math.min(line.length(), random.nextInt(4, 14));
    int from = random.nextInt(line.length() - length + 1);
    return line.substring(from, from + length);
  }

  private void check(String stages, Predicate<String> scan) {
    assertThat(lines(stages)).as(stages).isEqualTo(lines.stream().filter(scan).toList());
  }

  @Test
  @Tag("slow")
  void results_equalAScan() {
    for (int round = 0; round < Rounds.of(400, 10_000); round++) {
      String part = part();
      String other = part();
      String upper = part.toUpperCase(Locale.ROOT);
      switch (random.nextInt(6)) {
        case 0 ->
            check(
                "|= `%s` or `%s`".formatted(part, other),
                line -> line.contains(part) || line.contains(other));
        case 1 ->
            check(
                "|~ `(?i)%s`".formatted(quoted(upper)),
                line -> line.toUpperCase(Locale.ROOT).contains(upper));
        case 2 -> check("|> `<_>%s<_>`".formatted(part), line -> line.contains(part));
        case 3 -> check("!= `%s`".formatted(part), line -> !line.contains(part));
        default -> check("|= `%s`".formatted(part), line -> line.contains(part));
      }
    }
  }

  private static String quoted(String text) {
    return text.chars()
        .mapToObj(c -> "\\x{" + Integer.toHexString(c) + "}")
        .collect(Collectors.joining());
  }

  @Test
  void rareText_selectsOnePage() {
    for (String stages :
        List.of(
            "|= `ketNum`",
            "|= `83749201`",
            "|~ `(?i)BASKET.*[0-9]`",
            "|> `<_>basket<_>15}`",
            "|= `zebra` or `basket`",
            "| json |= `basket`")) {
      assertThat(lines(stages)).as(stages).containsExactly("{\"basketNumber\":9837492015}");
      assertThat(query(stages).getLast().getStatistics().getPagesCandidate())
          .as(stages)
          .isEqualTo(1);
    }
  }

  @Test
  void filterAfterLineFormat_seesTheNewLine() {
    assertThat(lines("| line_format `zebra` |= `zebra`")).hasSameSizeAs(lines);
  }
}
