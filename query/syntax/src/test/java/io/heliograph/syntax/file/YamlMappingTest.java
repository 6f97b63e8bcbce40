package io.heliograph.syntax.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlMappingTest {

  private static YamlMapping read(byte[] bytes) {
    return YamlMapping.parse(YamlText.decode(bytes));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:\r\n  b: 1.10\r\n  c: [x, y]\r\n",
        "a:\r  b: 1.10\r  c:\r    - x\r    - y\r",
        "%YAML 1.1\n---\na: {b: 1.10, c: [x, y]}\n...\n",
        "---\n# nothing\n---\na: {b: 1.10, c: [x, y]}\n---\n",
        "a:\n\tb: 1.10\n\tc:\n\t\t- x\n\t\t- y\n",
        "a:\t\n  b:\t1.10\t# note\n\t\n\t# note\n  c:\n    -\tx\n    - y\t\n",
        "a:\u00A0\n\u00A0\u00A0b:\u00A01.10\u00A0# note\n\u00A0 c: [x,\u00A0y]\n\u00A0\n",
        "a:\n  b\u00A0: 1.10\n  c:\n    -\u00A0x\n    -\u00A0y\n",
        "# first file\n\uFEFFa:\n  b: 1.10\u200B\n  c: [x, y]\n",
        "d: &d {b: 2, c: [x, y]}\na:\n  <<: *d\n  b: 1.10\n"
      })
  void sameContent_savedInAnotherWay_readsTheSame(String text) {
    YamlMapping a = read(text.getBytes(UTF_8)).mapping("a");

    assertThat(a.text("b")).isEqualTo("1.10");
    assertThat(a.texts("c")).containsExactly("x", "y");
  }

  @Test
  void validFile_keepsTabsAndNoBreakSpacesInItsValues() {
    YamlMapping file = YamlMapping.parse("a:\n  b: |\n    \tc:\td\u00A0\n  e: 5\u00A0%\n");

    assertThat(file.pairs("a")).isEqualTo(Map.of("b", "\tc:\td\u00A0\n", "e", "5\u00A0%"));
  }

  @Test
  void codePage_isAllowedInCommentsOnly() {
    assertThat(read("# Größe\na: b # ü\n".getBytes(ISO_8859_1)).text("a")).isEqualTo("b");
    assertThatThrownBy(() -> read("a: b\nc: Köln\n".getBytes(ISO_8859_1)))
        .hasMessageStartingWith("2:5: encoding: Latin-1, Windows-1252");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "a:;  b: 1;\tc: 2 | 3 | this line has a tab",
        "```yaml;a: 1;``` | 1 | Markdown code fence",
        "a: 1;b: \"C:\\data\" | 2 | value with a backslash",
        "a: 1;b: * | 2 | starts with *",
        "a: 1;b: \u0007x | 2 | control character U+0007",
        "a: 1;b: 2;a: 3 | 3 | duplicate key: a, first on line 1",
        "a: 1;---;b: 2 | 3 | more than one YAML document",
        "a:1 | 1 | a space after ':'"
      })
  void error_namesItsLineAndCause(String lines, int line, String cause) {
    assertThatThrownBy(() -> YamlMapping.parse(lines.replace(';', '\n')))
        .isInstanceOf(FileSyntaxException.class)
        .hasMessageStartingWith(line + ":")
        .hasMessageContaining(cause);
  }

  @Test
  void mutatedFile_isReadOrRejectedWithAPosition() {
    String signs = "&*!-:[]{}\"'|>%#\\$ \n\r\t\u00A0\uFEFF";
    SplittableRandom random = new SplittableRandom(36);
    int read = 0;
    for (int i = 0; i < 2_000; i++) {
      StringBuilder text = new StringBuilder("d: &d {b: \"ü\"}\na:\n  <<: *d\n  c: |\n    x\n");
      for (int j = random.nextInt(4); j >= 0; j--) {
        text.insert(random.nextInt(text.length()), signs.charAt(random.nextInt(signs.length())));
      }
      try {
        byte[] bytes = text.toString().getBytes(i % 8 == 0 ? ISO_8859_1 : UTF_8);
        read += read(bytes).pairs("a").isEmpty() ? 0 : 1;
      } catch (FileSyntaxException e) {
        assertThat(e.getMessage()).matches("(?s)\\d+:\\d+: .*\\(expected: .*");
      }
    }
    assertThat(read).isGreaterThan(50);
  }
}
