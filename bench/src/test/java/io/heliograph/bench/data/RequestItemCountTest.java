package io.heliograph.bench.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestItemCountTest {

  @ParameterizedTest
  @CsvSource({"100M, 100000000, 100 M", "30k, 30000, 30 k", "1234, 1234, 1234"})
  void text_isParsed_andFormattedReadably(String text, long items, String shown) {
    RequestItemCount count = RequestItemCount.parse(text);
    assertThat(count.items()).isEqualTo(items);
    assertThat(count).hasToString(shown);
    assertThat(RequestItemCount.parse(shown)).isEqualTo(count);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "10G", "1.5M"})
  void otherText_isRejected(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> RequestItemCount.parse(text));
  }

  @Test
  void counts_areOrderedBySize() {
    assertThat(RequestItemCount.parse("2M")).isGreaterThan(RequestItemCount.parse("900k"));
  }
}
