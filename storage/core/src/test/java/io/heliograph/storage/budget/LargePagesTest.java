package io.heliograph.storage.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import org.junit.jupiter.api.Test;

class LargePagesTest {

  private final MemoryBudget process = new MemoryBudget(300 << 20);

  @Test
  void usual_page_reserves_nothing() {
    new LargePages(process).decoding(8 << 20);

    assertThat(process.usedBytes()).isZero();
  }

  @Test
  void second_search_of_a_large_page_fails_until_the_first_has_ended() {
    LargePages first = new LargePages(process);
    LargePages second = new LargePages(process);
    first.decoding(38 << 20);
    first.decoding(38 << 20);

    assertThatThrownBy(() -> second.decoding(38 << 20))
        .isInstanceOf(CapacityExceededException.class);
    first.close();
    first.decoding(39 << 20);
    second.decoding(38 << 20);
    second.close();

    assertThat(process.usedBytes()).isZero();
  }
}
