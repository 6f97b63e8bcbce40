package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.TENANT;
import static io.heliograph.logindex.Requests.at;
import static io.heliograph.logindex.Requests.attribute;
import static io.heliograph.logindex.Requests.bodies;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A search for a part of a word reads only the pages that have it, throughout their life. */
class SubstringSearchTest {

  private static final int PAGE_ROWS = 50;
  private static final int RARE_ROW = 123;
  private static final String RARE = "WebSocketClosed ref=X83749201Z sha=00c0ffee42a1 Отклонён";

  private final FaultFileSystem files = FaultFileSystem.create();
  private final LogIndexFixture fixture =
      new LogIndexFixture(SmallConfig.of(PAGE_ROWS, Duration.ofMinutes(1)), files.path("/logs"));

  @AfterEach
  void close() {
    fixture.close();
  }

  private static LogRecord logRecord(int row) {
    return at(row, row == RARE_ROW ? RARE : "order " + (10_000_000 + row) + " filled").toBuilder()
        .addAttributes(attribute("exception.type", row == RARE_ROW ? "BadPriceError" : "IOError"))
        .build();
  }

  private LogSearchResult search(String query) throws SearchBoxException {
    try (SearchBudget budget = fixture.budget()) {
      LogSearch search = LogSearch.oldest(TimeRange.ALL, SearchBox.filter(query, _ -> false), 10);
      return fixture.index().search(TenantScope.all(TENANT), search, budget);
    }
  }

  private void assertOnePageIsRead() throws SearchBoxException {
    for (String query :
        List.of(
            "*socket*",
            "*83749201*",
            "*C0FFEE42*",
            "00c0ffee*",
            "*КЛОН*",
            "*price*",
            "/Sock.*sed|zebra/")) {
      LogSearchResult result = search(query);
      assertThat(bodies(result.batch())).as(query).containsExactly(RARE);
      assertThat(result.statistics().cost().pagesCandidate()).as(query).isEqualTo(1);
    }
  }

  @Test
  void rareText_readsOnePage_whenWrittenSealedRewrittenAndEvicted()
      throws SearchBoxException, IOException {
    fixture.send(
        Requests.of(
            "orders",
            IntStream.range(0, 10 * PAGE_ROWS).mapToObj(SubstringSearchTest::logRecord).toList()));
    fixture.pass(Duration.ofSeconds(20));
    assertOnePageIsRead();

    fixture.pass(Duration.ofMinutes(2));
    assertOnePageIsRead();

    var deleted = fixture.delete(SearchBox.filter("*0000124* OR *0000400*"), TimeRange.ALL);
    fixture.pass(Duration.ofMinutes(2));
    assertThat(deleted).isCompleted();
    assertThat(bodies(search("*0000124*").batch())).isEmpty();
    assertOnePageIsRead();

    MemoryObjects objects = new MemoryObjects(files.path("/scratch"));
    objects.evictAll(fixture.sealedStore(objects), fixture::tick);
    int reads = objects.reads();
    assertThat(bodies(search("*zebra* OR *99749201*").batch())).isEmpty();
    assertThat(objects.reads()).isEqualTo(reads);
    assertOnePageIsRead();
    assertThat(objects.reads()).isGreaterThan(reads);
  }

  @Test
  void bodyTooLargeForTheIndex_isAlwaysRead_andKeepsItsWords() throws SearchBoxException {
    String large = "x".repeat(9 << 20) + "needle last";
    fixture.send(Requests.of("orders", at(1, "first haystack"), at(2, large)));
    fixture.send(Requests.of("orders", at(3, "another page")));
    fixture.pass(Duration.ofSeconds(20));

    for (String query : List.of("/xneedle/", "last", "first", "*aysta*", "*nother*")) {
      assertThat(search(query).batch().entries()).as(query).hasSize(1);
    }
    assertThat(search("*zebra*").statistics().cost().pagesCandidate()).isEqualTo(1);
  }
}
