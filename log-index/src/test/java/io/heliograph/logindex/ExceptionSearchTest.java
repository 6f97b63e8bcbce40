package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.TENANT;
import static io.heliograph.logindex.Requests.at;
import static io.heliograph.logindex.Requests.attribute;
import static io.heliograph.logindex.Requests.bodies;
import static io.heliograph.logindex.Requests.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Words without a field name also match a record's exception. */
class ExceptionSearchTest {

  private static final int PAGE_ROWS = 100;

  @TempDir private Path directory;
  private LogIndexFixture fixture;

  @BeforeEach
  void open() {
    fixture = new LogIndexFixture(SmallConfig.of(PAGE_ROWS, Duration.ofMinutes(1)), directory);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static LogRecord thrown(long nanos, String body, String type, String message) {
    return at(nanos, body).toBuilder()
        .addAttributes(attribute("exception.type", type))
        .addAttributes(attribute("exception.message", message))
        .addAttributes(attribute("exception.stacktrace", "at shop.Orders.place(Orders.java:7)"))
        .build();
  }

  private LogSearchResult search(String query) throws SearchBoxException {
    try (SearchBudget budget = fixture.budget()) {
      LogSearch search = LogSearch.oldest(TimeRange.ALL, SearchBox.filter(query, _ -> false), 10);
      return fixture.index().search(TenantScope.all(TENANT), search, budget);
    }
  }

  private List<String> found(String query) throws SearchBoxException {
    return bodies(search(query).batch());
  }

  @Test
  void words_matchTypeAndMessage_inMemoryAndOnDisk() throws SearchBoxException {
    fixture.send(
        Requests.of(
            "orders",
            thrown(1, "payment failed", "java.lang.IllegalStateException", "card was declined"),
            at(2, "card accepted")));

    for (int minutes : List.of(0, 2)) {
      fixture.pass(Duration.ofMinutes(minutes));
      for (String query :
          List.of(
              "illegalstateexception",
              "java.lang.IllegalStateException: card was declined",
              "\"was declined\"",
              "payment declined",
              "IllegalSt*",
              "lang.Illegal*",
              "*StateException")) {
        assertThat(found(query)).as(query).containsExactly("payment failed");
      }
      assertThat(found("card")).containsExactly("payment failed", "card accepted");
      assertThat(found("card -declined")).containsExactly("card accepted");
      assertThat(found("body:declined OR /declined/ OR place OR \"declined was\"")).isEmpty();
    }
  }

  @Test
  void exceptionInAMapOrAnArray_isIndexed() throws SearchBoxException {
    KeyValueList map = KeyValueList.newBuilder().addValues(attribute("type", "KeyError")).build();
    ArrayValue array = ArrayValue.newBuilder().addValues(text("no price")).build();
    LogRecord.Builder record = at(1, "failed").toBuilder();
    record.addAttributes(
        KeyValue.newBuilder()
            .setKey("exception")
            .setValue(AnyValue.newBuilder().setKvlistValue(map)));
    record.addAttributes(
        KeyValue.newBuilder()
            .setKey("exception.message")
            .setValue(AnyValue.newBuilder().setArrayValue(array)));
    fixture.send(Requests.of("catalog", record.build()));
    fixture.pass(Duration.ofMinutes(2));

    assertThat(found("KeyError price")).containsExactly("failed");
  }

  @Test
  void rareWord_decodesOnlyItsPage_andNotItsBodies() throws SearchBoxException {
    String body = "x".repeat(2_000);
    fixture.send(
        Requests.of(
            "orders",
            IntStream.range(0, 10 * PAGE_ROWS)
                .mapToObj(i -> thrown(i, body + i, "IOException", "order " + i + " failed"))
                .toList()));
    fixture.pass(Duration.ofMinutes(2));

    assertThat(search("123").statistics().cost().pagesDecoded()).isEqualTo(1);
    assertThat(search("nowhere").statistics().cost().pagesDecoded()).isZero();
    // Selects every page by its exceptions, and matches no record.
    assertThat(search("\"failed order\"").statistics().cost())
        .satisfies(cost -> {
          assertThat(cost.pagesDecoded()).isEqualTo(10);
          assertThat(cost.bytesDecoded()).isLessThan((long) PAGE_ROWS * body.length());
        });
  }
}
