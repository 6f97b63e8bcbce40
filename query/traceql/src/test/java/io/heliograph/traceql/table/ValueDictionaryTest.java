package io.heliograph.traceql.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.traceql.syntax.FieldValue;
import org.junit.jupiter.api.Test;

class ValueDictionaryTest {

  @Test
  void malformedStrings_thatDecodeAlike_haveOneNumber() {
    ValueDictionary dictionary = new ValueDictionary(bytes -> {});

    int number = dictionary.addText(new byte[] {'a', (byte) 0xff}, 0, 2);

    assertThat(dictionary.addText(new byte[] {'a', (byte) 0xfe}, 0, 2)).isEqualTo(number);
    assertThat(dictionary.add(new FieldValue.Text("a\uFFFD"))).isEqualTo(number);
    assertThat(dictionary.add(new FieldValue.Text("a"))).isNotEqualTo(number);
  }
}
