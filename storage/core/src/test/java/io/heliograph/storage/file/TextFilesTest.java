package io.heliograph.storage.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void unicode_withAndWithoutMark_isTheSameText(String name) {
    Charset charset = Charset.forName(name);
    for (String text : new String[] {"", "a", "key=grün €\r\n"}) {
      assertThat(TextFiles.decode(text.getBytes(charset))).isEqualTo(text);
      assertThat(TextFiles.decode(("\uFEFF" + text).getBytes(charset))).isEqualTo(text);
    }
  }

  @Test
  void bytes_thatAreNoUtf8_areLatin1() {
    assertThat(TextFiles.decode("key=grün".getBytes(ISO_8859_1))).isEqualTo("key=grün");
  }
}
