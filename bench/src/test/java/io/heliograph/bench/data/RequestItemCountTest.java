package io.heliograph.bench.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestItemCountTest {

  @ParameterizedTest
  @CsvSource({"100M, 100000000", "30k, 30000", "1234, 1234"})
  void text_isParsed(String text, long items) {
    assertThat(RequestItemCount.parse(text).items()).isEqualTo(items);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "10G", "1.5M"})
  void otherText_isRejected(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> RequestItemCount.parse(text));
  }
}
