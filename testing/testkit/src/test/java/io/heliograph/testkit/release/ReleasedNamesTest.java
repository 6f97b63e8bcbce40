package io.heliograph.testkit.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReleasedNamesTest {

  @Test
  void missing_and_changed_names_are_lost_and_new_ones_are_not() {
    assertThat(
            ReleasedNames.lost(
                "old",
                new TreeMap<>(Map.of("gone", "", "kept", "1", "changed", "1s")),
                Map.of("kept", "1", "changed", "2s", "new", "")))
        .containsExactly(
            "changed: '2s' (expected: '1s', as in release old)",
            "gone: missing (expected: as in release old)");
  }
}
