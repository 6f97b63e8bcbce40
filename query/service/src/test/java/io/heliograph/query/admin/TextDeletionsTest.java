package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.filter.Filter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

  @Test
  void otherDeletion_doesNotWait() throws SearchBoxException {
    TextDeletions.check(SearchBox.filter("service:a user:7 /timeout/"), List.of("b"));
  }
}
