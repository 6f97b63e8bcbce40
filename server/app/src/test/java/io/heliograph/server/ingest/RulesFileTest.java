package io.heliograph.server.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.redaction.DefaultRules;
import io.heliograph.receiver.redaction.RedactionAction;
import io.heliograph.receiver.redaction.RedactionRule;
import io.heliograph.server.config.ConfigException;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RulesFileTest {

  private static final String RULES =
      """
      rules:
        - name: users
          tenants: [shop, 007]
          signals: Logs
          keys: [größe, 'user.*']
          action: HASH
        - name: pins
          tenants: '*'
          pattern: 'pin=(?P<secret>\\d+)'
          action: mask
      """;

  @TempDir Path directory;

  private List<RedactionRule> read(byte[] bytes) throws IOException {
    return RulesFile.read(Files.write(directory.resolve("rules.yaml"), bytes), DefaultRules.all());
  }

  @Test
  void keys_separatedByCommas_areAList() throws IOException {
    assertThat(read(RULES.replace("[größe, 'user.*']", "größe,user.*").getBytes(UTF_8)).getFirst())
        .isEqualTo(read(RULES.getBytes(UTF_8)).getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void file_withByteOrderMarkAndCrlf_isRead(String charset) throws IOException {
    List<RedactionRule> rules =
        read(("\uFEFF" + RULES.replace("\n", "\r\n")).getBytes(Charset.forName(charset)));

    assertThat(rules).hasSize(2);
    assertThat(rules.getFirst())
        .isEqualTo(
            new RedactionRule(
                "users",
                Set.of("shop", "007"),
                Set.of(Signal.LOGS),
                new RedactionRule.Keys(List.of("größe", "user.*")),
                RedactionAction.HASH));
    assertThat(rules.getLast().tenants()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          HASH        | erase          | line 6: action: erase (expected: one of drop, mask, hash)
          signals:    | signal:        | line 4: unknown field: signal (expected: name, tenants,
          Logs        | spans          | line 4: signals: spans (expected: one of traces,
          signals     | keys           | line 5: duplicate key: keys, first on line 4
          signals     | pattern        | line 2: keys and pattern (expected: one of them)
          [shop, 007] | []             | line 3: tenants: empty list
          shop        | shop-*         | line 3: tenants: shop-* (expected: a full tenant name
          shop        | _self          | line 3: tenants: _self
          pins        | users          | line 7: name: users (expected: a unique name
          pins        | card-numbers   | line 7: name: card-numbers (expected: a unique name
          pin=        | (?<!a)         | line 9: pattern:
          'pin=       | '(             | line 9: pattern: missing closing )
          pin=(?P<secret>\\d+) | a*     | line 9: pattern: matches the empty string
          'user.*'    | *.email        | line 5:
          'user.*'    | ‘user.*’       | line 5: typographic quotes
          action: mask| #              | line 7: no action
          rules:      | rule:          | line 1: unknown field: rule (expected: rules)
          """)
  void error_isReportedWithFileAndLine(String right, String wrong, String message) {
    String text = RULES.replace(right, wrong);

    assertThatThrownBy(() -> read(text.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(
            "redaction.rules-file: " + directory.resolve("rules.yaml") + ", " + message);
  }

  @Test
  void file_withAnchorsAndNoBreakSpaces_isRead() throws IOException {
    String text =
        "x-base: &base {action: mask}\nrules:\n  - <<: *base\n    name:\u00A0a\n    keys: [b,\u00A0c]";

    assertThat(read(text.getBytes(StandardCharsets.UTF_8)))
        .containsExactly(
            new RedactionRule(
                "a", new RedactionRule.Keys(List.of("b", "c")), RedactionAction.MASK));
    assertThat(read("rules:\n  # - name: a\n".getBytes(StandardCharsets.UTF_8))).isEmpty();
  }

  @Test
  void file_thatIsMissingOrEmpty_stopsTheStart() {
    assertThatThrownBy(() -> RulesFile.read(directory.resolve("none"), List.of()))
        .hasMessageContaining("none: cannot be read");
    assertThatThrownBy(() -> read(new byte[0])).hasMessageContaining("empty");
  }

  @Test
  void corruptFile_isReadOrReportedInOneLine() throws IOException {
    SplittableRandom random = Seeds.random("RulesFileTest");
    for (int i = 0; i < 400; i++) {
      byte[] bytes = RULES.getBytes(StandardCharsets.UTF_8);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(140);
      bytes[random.nextInt(bytes.length)] = (byte) "&*!-:[{\"'|>\n\t".charAt(random.nextInt(13));
      try {
        assertThat(read(bytes)).isNotEmpty();
      } catch (ConfigException e) {
        assertThat(e.getMessage()).contains("rules.yaml", "(expected: ").hasLineCount(1);
      }
    }
  }
}
