package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SlowQuery;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** The text that a hostile query can put into the slow query list and the log. */
class SlowQueryTextTest {

  @Test
  void request_with_a_million_clauses_is_truncated() {
    FilterList clauses =
        FilterList.newBuilder()
            .addAllFilters(Collections.nCopies(1_000_000, Filter.getDefaultInstance()))
            .build();
    String text =
        RequestText.of(
            SearchLogsRequest.newBuilder()
                .setFilter(Filter.newBuilder().setAllOf(clauses))
                .build());

    assertThat(text).startsWith("{\"filter\":{\"allOf\":").endsWith("…").hasSize(4 * 1024 + 1);
  }

  @Test
  void request_is_shown_with_the_characters_that_were_typed() {
    assertThat(
            RequestText.of(SearchLogsRequest.newBuilder().setQuery("a<b & 'c'=\\u003d\n").build()))
        .isEqualTo("{\"query\":\"a<b & 'c'=\\\\u003d\\n\"}");
  }

  @Test
  void log_line_has_no_line_break_or_bidi_character() {
    assertThat(SlowQueryLog.sanitize("a\nb\u001b[31m\u202e\u2028é日\uD83D\uDE00"))
        .isEqualTo("a?b?[31m??é日\uD83D\uDE00");
    assertThat(SlowQueryLog.sanitize("x".repeat(10_000))).hasSize(501);
  }

  @Test
  void queries_of_a_tenant_take_bounded_memory_and_keep_those_of_others() {
    SlowQuery query = SlowQuery.newBuilder().setRequest("x".repeat(90)).build();
    RecentQueries recent = new RecentQueries(10 * query.getSerializedSize());
    recent.add("other", query);
    for (int i = 0; i < 30; i++) {
      recent.add("busy", query.toBuilder().setElapsedNanos(i % 100 + 1).build());
    }

    assertThat(recent.latest("busy", 100)).hasSizeBetween(8, 10);
    assertThat(recent.latest("busy", 1).getFirst().getElapsedNanos()).isEqualTo(30);
    assertThat(recent.latest("other", 100)).hasSize(1);
  }
}
