package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartialQueryTest {

  private static final Filter SERVICE =
      Filter.equal(Field.attribute(Level.RESOURCE, "service.name"), Value.of("a"));
  private static final Filter OK = Filter.equal(Field.intrinsic("status"), Value.of(1));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ resource.service.name = \"a\" && span.http.me",
        "{ resource.service.name = \"a\" && span.http.method = ",
        "{ resource.service.name = \"a\" && span.http.method = \"GE",
        "{ resource.service.name = \"a\" && span.http.status_code = 20",
        "{ resource.service.name = \"a\" && (status = ok || }",
        "{ resource.service.name = \"a\" } | rate() by (",
        "{ span.http.method = && resource.service.name = \"a\" }",
        "{resource.service.name=\"a\"",
      })
  void finishedConditions_areApplied(String query) {
    assertThat(PartialQuery.conditions(query)).isEqualTo(SERVICE);
  }

  @Test
  void alternatives_areAppliedIfBothAreFinished() {
    String query = "{ resource.service.name = \"a\" || status = ok ";

    assertThat(PartialQuery.conditions(query + "}")).isEqualTo(Filter.or(SERVICE, OK));
    assertThat(PartialQuery.conditions(query + "|| kind = ")).isEqualTo(Filter.ALL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "{}",
        "}",
        "{ resource.cluster = }",
        "{ status = ok } && { kind = server }",
        "status"
      })
  void omittedValues_matchEverything(String query) {
    assertThat(PartialQuery.conditions(query)).isEqualTo(Filter.ALL);
  }

  @Test
  void anyPrefixOfAQuery_isUnderstood() {
    SplittableRandom random = Seeds.random("UnfinishedQueryTest");
    RandomQueries queries = new RandomQueries(random);
    for (int i = 0; i < 5_000; i++) {
      String query = queries.next();
      String begin = query.substring(0, random.nextInt(query.length() + 1));
      assertThatCode(() -> PartialQuery.conditions(begin)).as(begin).doesNotThrowAnyException();
    }
  }
}
