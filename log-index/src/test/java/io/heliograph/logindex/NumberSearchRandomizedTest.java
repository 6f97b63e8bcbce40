package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A comparison with a number finds a value of any type, also if the index selects the pages. */
class NumberSearchRandomizedTest {

  private static final Map<String, IntPredicate> OPERATORS =
      Map.of(
          "<",
          c -> c < 0,
          "<=",
          c -> c <= 0,
          ">",
          c -> c > 0,
          ">=",
          c -> c >= 0,
          "",
          c -> c == 0,
          "!=",
          c -> c != 0);

  private final SplittableRandom random = Seeds.random("NumberSearchRandomizedTest");

  @Test
  @Tag("slow")
  void everyOperator_agreesWithTheNumber() throws SearchBoxException {
    List<BigDecimal> numbers = new ArrayList<>();
    List<LogRecord> records = new ArrayList<>();
    for (int row = 0; row < 60; row++) {
      numbers.add(
          BigDecimal.valueOf(random.nextInt(-2, 8) * 100L, 2 * random.nextInt(2))
              .setScale(random.nextInt(3)));
      records.add(record(row, numbers.getLast()));
    }
    try (LogIndexFixture fixture =
        new LogIndexFixture(
            SmallConfig.of(2, Duration.ofMinutes(1)), FaultFileSystem.create().path("/logs"))) {
      fixture.send(Requests.of("orders", records));
      fixture.pass(Duration.ofMinutes(2));
      for (int round = 0; round < 6; round++) {
        BigDecimal limit = numbers.get(random.nextInt(numbers.size()));
        for (var operator : OPERATORS.entrySet()) {
          long expected =
              numbers.stream()
                  .filter(one -> operator.getValue().test(one.compareTo(limit)))
                  .count();
          for (String field : List.of("n", "body.n", "order.n")) {
            String query = field + ":" + operator.getKey() + limit;
            assertThat(count(fixture, query)).as(query).isEqualTo(expected);
          }
        }
      }
      assertThat(count(fixture, "order:>=0 OR word:>=0 OR word:<0")).isZero();
    }
  }

  private static long count(LogIndexFixture fixture, String query) throws SearchBoxException {
    try (SearchBudget budget = fixture.budget()) {
      LogSearch search = LogSearch.oldest(TimeRange.ALL, SearchBox.filter(query), 100);
      return fixture
          .index()
          .search(TenantScope.all(TENANT), search, budget)
          .batch()
          .entries()
          .size();
    }
  }

  private LogRecord record(int row, BigDecimal number) {
    AnyValue value =
        switch (random.nextInt(4)) {
          case 0 -> AnyValue.newBuilder().setIntValue(number.longValue()).build();
          case 1 -> AnyValue.newBuilder().setDoubleValue(number.doubleValue()).build();
          default -> Requests.text(number.toString());
        };
    KeyValue entry = KeyValue.newBuilder().setKey("n").setValue(value).build();
    AnyValue.Builder map = AnyValue.newBuilder();
    map.getKvlistValueBuilder().addValues(entry);
    String line =
        List.of("{\"n\":\"%s\"}", "{\"n\":%s}", "n=\"%s\"", "n=%s").get(random.nextInt(4));
    return Requests.at(row)
        .setBody(random.nextInt(4) == 0 ? map.build() : Requests.text(line.formatted(number)))
        .addAttributes(entry)
        .addAttributes(KeyValue.newBuilder().setKey("order").setValue(map))
        .addAttributes(Requests.attribute("word", "n/a"))
        .build();
  }
}
