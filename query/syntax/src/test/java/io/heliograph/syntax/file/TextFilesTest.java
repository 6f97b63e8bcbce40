package io.heliograph.syntax.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void unicode_withAndWithoutMarks_isTheSameText(String name) {
    Charset charset = Charset.forName(name);
    for (String text : new String[] {"", "a", "key=grün €\r\n"}) {
      assertThat(TextFiles.decode(text.getBytes(charset))).isEqualTo(text);
      assertThat(TextFiles.decode(("\uFEFF" + text + "\u001A").getBytes(charset))).isEqualTo(text);
    }
  }

  @Test
  void codePage_isRejectedWithItsPosition_orReadAsLatin1() {
    byte[] bytes = "a\rkey=grün".getBytes(ISO_8859_1);

    assertThatThrownBy(() -> TextFiles.decode(bytes)).hasMessageStartingWith("2:7: encoding");
    assertThat(TextFiles.decodeOrLatin1(bytes)).isEqualTo("a\rkey=grün");
  }

  @Test
  void strip_removesInvisibleSpacesAtTheEndsOnly() {
    assertThat(TextFiles.strip("\u200B a\u00A0b\u00A0\r\n")).isEqualTo("a\u00A0b");
  }
}
