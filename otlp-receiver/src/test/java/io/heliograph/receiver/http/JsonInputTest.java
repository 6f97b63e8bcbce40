package io.heliograph.receiver.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.wire.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that exporters encode in different ways, and invalid JSON. */
final class JsonInputTest {

  private static final String BEFORE = "not this";

  /** The text starts at a non-zero offset in its array. */
  private static Slice slice(String text) {
    byte[] bytes = (BEFORE + text).getBytes(UTF_8);
    return new Slice().wrap(bytes, BEFORE.length(), bytes.length - BEFORE.length());
  }

  private static long number(String text) throws IOException {
    long[] number = new long[1];
    JsonInput.read(slice(text), json -> number[0] = json.signed64());
    return number[0];
  }

  @ParameterizedTest
  @CsvSource({
    "17, 17",
    "-17, -17",
    "\"17\", 17",
    "1.7e1, 17",
    "17.0, 17",
    "\"1.7e1\", 17",
    "9223372036854775807, 9223372036854775807",
    "\"9223372036854775807\", 9223372036854775807"
  })
  void wholeNumber_isRead_howeverItIsWritten(String text, long expected) throws IOException {
    assertThat(number(text)).isEqualTo(expected);
  }

  /** A few characters can stand for a number that would fill the memory. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1e999999999",
        "\"1e999999999\"",
        "1e-999999999",
        "0.5",
        "9223372036854775808",
        "-9223372036854775809",
        "\"0x11\"",
        "\"\"",
        "true",
        "[1]"
      })
  void valueThatIsNotA64BitInteger_isRejected(String text) {
    assertThatThrownBy(() -> number(text))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("expected: a 64-bit integer");
  }

  @Test
  void numberOfManyDigits_isRejected() {
    assertThatThrownBy(() -> number("1".repeat(100_000))).isInstanceOf(IOException.class);
  }

  @Test
  void error_hasThePosition_andTheExpectedValue() {
    assertThatThrownBy(() ->
            JsonInput.read(
                slice("{\"a\": null,\n \"b\": 5}"),
                json -> {
                  json.enterObject();
                  while (json.nextField()) {
                    json.text();
                  }
                }))
        .isInstanceOf(IOException.class)
        .hasMessage("/b at line 2 column 7: 5 (expected: a string)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "[1", "[1,", "[1}", "{'a': 1}", "[1] 2", "[1]]", "[\"a"})
  void invalidJson_isRejected(String text) {
    assertThatThrownBy(() -> JsonInput.read(slice(text), JsonInput::skip))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("line 1");
  }

  @Test
  void deepNesting_isRejected_beforeItFillsTheStack() {
    assertThatThrownBy(() -> JsonInput.read(slice("[".repeat(1_000_000)), JsonInput::skip))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("depth");
  }

  @Test
  void skippedValue_canBeReadLater() throws IOException {
    Slice later = new Slice();
    List<String> found = new ArrayList<>();

    JsonInput.read(
        slice("{ \"a\" : [ \"x\" , \"ü\" ] , \"b\": \"y\" }"),
        json -> {
          json.enterObject();
          json.nextField();
          json.skip(later);
          json.nextField();
          found.add(json.text());
          json.nextField();
        });
    JsonInput.read(
        later,
        json -> {
          json.enterArray();
          while (json.nextElement()) {
            found.add(json.text());
          }
        });

    assertThat(later.utf8()).isEqualTo("[ \"x\" , \"ü\" ]");
    assertThat(found).containsExactly("y", "x", "ü");
  }

  @Test
  void valueThatWasEntered_canBeLeft_fromAnyDepth() throws IOException {
    List<String> found = new ArrayList<>();

    JsonInput.read(
        slice("[{\"a\": [[1, 2], 3], \"b\": 4}, \"next\"]"),
        json -> {
          json.enterArray();
          int depth = json.depth();
          json.nextElement();
          json.enterObject();
          json.nextField();
          json.enterArray();
          json.nextElement();
          json.enterArray();
          json.nextElement();
          json.leave(depth);
          json.nextElement();
          found.add(json.text());
          json.nextElement();
        });

    assertThat(found).containsExactly("next");
  }
}
