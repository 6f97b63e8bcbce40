package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.TextRules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextDeletionsTest {
  @ParameterizedTest
  @ValueSource(strings = {"timeout", "service:a -time*", "body.35:D", "level:debug"})
  void deletionByText_waitsForOlderServers(String query) throws SearchBoxException {
    Filter filter = SearchBox.filter(query);

    TextDeletions.check(filter, List.of());
    assertThatThrownBy(() -> TextDeletions.check(filter, List.of("b")))
        .hasMessageContaining("upgrade b");
  }

  @ParameterizedTest
  @CsvSource({
    "timeout,            V4, V2",
    "j-sm*h,             V4, V2",
    "timeout level:warn, V4, V3",
    "-level:warn,        V3, V3",
    "body.35:D,          V2, V2",
    "user:7 /timeout/,   V2, V2",
  })
  void rules_areTheOldestThatSuffice(String query, TextRules asWritten, TextRules withEscaped)
      throws SearchBoxException {
    assertThat(TextDeletions.rules(SearchBox.filter(query), false)).isEqualTo(asWritten);
    assertThat(TextDeletions.rules(SearchBox.filter(query), true)).isEqualTo(withEscaped);
  }

  @Test
  void newRules_waitForOlderServers() {
    TextDeletions.check(TextRules.V2, List.of("b"));
    TextDeletions.check(TextRules.V4, List.of());
    assertThatThrownBy(() -> TextDeletions.check(TextRules.V3, List.of("b")))
        .hasMessageContaining("upgrade b");
  }

  @Test
  void otherDeletion_doesNotWait() throws SearchBoxException {
    TextDeletions.check(SearchBox.filter("service:a user:7 /timeout/"), List.of("b"));
  }
}
