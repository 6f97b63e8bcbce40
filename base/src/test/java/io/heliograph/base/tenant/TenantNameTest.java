package io.heliograph.base.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TenantNameTest {

  @Test
  void names_thatLokiAllows_areValid() {
    assertThat(List.of("a", "Team-7", "_self", "_" + "x".repeat(64), "a_b", "a.b", "...", "a!*'()"))
        .allMatch(TenantName::isValid);
  }

  @Test
  void otherNames_areNot() {
    assertThat(List.of("", "_", "a/b", "a|b", "a%b", "a b", ".", "..", "ä", "x".repeat(65)))
        .noneMatch(TenantName::isValid);
  }
}
