package io.heliograph.storage.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.text.Escapes;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordSearchTest {

  /** Letters of which some have the same lower case, and what joins or separates them. */
  private static final String LETTERS = "iIİıkK\u212asSſ1.-_ éÉ本\u0301\u0307\0";

  private static final String COLOUR = "\u001b[0;31m";

  private static final ColumnKey TEXT = ColumnKey.intrinsic("text");

  private final SearchBudget budget =
      SearchBudget.unlimited(new MemoryBudget(1 << 30), System::nanoTime);

  private static List<Bytes> words(String text) {
    return new Tokenizer().words(Bytes.utf8(text));
  }

  private RowSet found(String words, List<String> texts) {
    try (PageBuilder page = new PageBuilder(PageOptions.LIVE)) {
      texts.forEach(text -> page.bytes(TEXT).add(Bytes.utf8(text)));
      BytesColumn column = page.snapshot().bytes(TEXT);
      return column.in(TextPredicates.phrase(words, false, true).texts(column, budget));
    }
  }

  @Test
  void texts_with_the_words_are_found_whatever_their_letters() {
    SplittableRandom random = Seeds.random("WordSearchTest");
    for (int round = 0; round < 300; round++) {
      List<String> texts = IntStream.range(0, 60).mapToObj(i -> text(random, 12)).toList();
      String wanted = text(random, 3) + "k";
      RowSet expected = RowSet.none(texts.size());
      for (int i = 0; i < texts.size(); i++) {
        if (Collections.indexOfSubList(words(texts.get(i)), words(wanted)) >= 0) {
          expected.add(i);
        }
      }
      assertThat(found(wanted, texts)).as("%s in %s", wanted, texts).isEqualTo(expected);
    }
  }

  /** Words, and what can join, split or hide them. */
  private static final List<String> PIECES =
      List.of(
          ("order|Order|accepted|pted|face|ms|m|n|k8s|1|5|20|41|1.5|abcdef12|_| | | |.|-|#|#0|12|%|^"
                  + "|^[|\\|\\u00|1b|e9|[|;|(|=|\u001b|\u001b[|\0|é|\u0301|\u0338|\u212a|本"
                  + "|abcdef12-face-face-face-0123456789ab")
              .split("\\|"));

  private static String pieces(SplittableRandom random, int countMax) {
    return IntStream.range(0, random.nextInt(1, countMax + 1))
        .mapToObj(_ -> PIECES.get(random.nextInt(PIECES.size())))
        .collect(Collectors.joining());
  }

  /** The definition of a match, by the tokenizer alone. */
  private static boolean hasWords(String text, String wanted, boolean isPrefix, boolean escapes) {
    byte[] utf8 = text.getBytes(UTF_8);
    byte[] visible = VisibleText.of(utf8, 0, utf8.length);
    String phrase = joined(words(wanted)) + (isPrefix ? "" : " ");
    Bytes blanked = Bytes.copyOf(Escapes.blanked(visible, 0, visible.length));
    return (joined(words(text)) + " ").contains(phrase)
        || (escapes && (joined(new Tokenizer().words(blanked)) + " ").contains(phrase));
  }

  private static String joined(List<Bytes> words) {
    return words.stream().map(word -> " " + word.utf8()).collect(Collectors.joining());
  }

  @Test
  void neighbours_and_templates_agree_with_the_tokenizer() {
    SplittableRandom random = Seeds.random("WordSearchTest.neighbours");
    Pattern variable = Pattern.compile("[a-f]*[0-9][0-9a-f]*");
    List<String> values = List.of("1", "20", "41", "12", "20acce", "1b", "0a", "1face", "00e9");
    for (int round = 0; round < Rounds.of(20_000, 2_000_000); round++) {
      String wanted = pieces(random, 3).replaceAll("[^ -~]", "");
      if (words(wanted).isEmpty()) {
        continue;
      }
      boolean isPrefix = random.nextInt(4) == 0;
      boolean escapes = random.nextInt(4) > 0;
      PhrasePredicate test = (PhrasePredicate) TextPredicates.phrase(wanted, isPrefix, escapes);
      String text = pieces(random, 3) + (random.nextInt(4) > 0 ? wanted : "") + pieces(random, 2);
      byte[] utf8 = text.getBytes(UTF_8);
      boolean expected = hasWords(text, wanted, isPrefix, escapes);
      assertThat(test.text(utf8, 0, utf8.length)).as("%s in %s", wanted, text).isEqualTo(expected);

      String other = variable.matcher(text).replaceAll(_ -> values.get(random.nextInt(9)));
      byte[] example = other.getBytes(UTF_8);
      assertThat(test.ofTemplate(example, 0, example.length, TemplateMatch.SOME))
          .as("%s in %s, by %s", wanted, text, other)
          .isNotEqualTo(expected ? TemplateMatch.NONE : TemplateMatch.ALL);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "seat, Service#532 seat 50%, ALL",
    "seat, Service#532 seats 50%, NONE",
    "seat, '\u001b[32mINFO\u001b[0m  Börse seat 1', ALL",
    "seat, Börse seats 1, NONE",
    "seat, 1 failed\\nSeat, ALL",
    "seat, %20seat, SOME",
    "seat*, Service#532 seats, ALL",
    "seat request, Service#532 seat request, ALL",
    "seat request, Service#532 seat requests, NONE",
  })
  void example_decides_unless_an_escape_can_touch_the_word(
      String wanted, String example, TemplateMatch expected) {
    byte[] utf8 = example.getBytes(UTF_8);
    var test = (PhrasePredicate) TextPredicates.phrase(wanted, wanted.endsWith("*"), true);
    assertThat(test.ofTemplate(utf8, 0, utf8.length, TemplateMatch.ALL)).isEqualTo(expected);
  }

  @Test
  void uuid_before_a_composed_sign_is_five_words() {
    String uuid = "abcdef12-face-face-face-0123456789ab";
    assertThat(found(uuid, List.of(uuid + "=\u0338", uuid + "=1")).toArray()).containsExactly(1);
  }

  @Test
  void alternative_ids_read_their_column_once() {
    Field id = Field.intrinsic("id");
    List<Filter> ids =
        IntStream.range(0, 100)
            .mapToObj(i -> Filter.equal(id, Value.of(Bytes.utf8("" + i))))
            .toList();
    List<Field> resolved = new ArrayList<>();
    ColumnResolver page =
        new ColumnResolver() {
          @Override
          public int rowCount() {
            return 1;
          }

          @Override
          public List<Values> resolve(Field field) {
            resolved.add(field);
            return List.of();
          }
        };
    assertThat(PageFilter.compile(new Filter.Or(ids)).evaluate(page, budget).isEmpty()).isTrue();
    assertThat(resolved).containsExactly(id);
  }

  private static String text(SplittableRandom random, int length) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(length + 1); i > 0; i--) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
      text.append(random.nextInt(12) == 0 ? COLOUR : "");
    }
    return text.toString();
  }

  /** The index finds a string by the words of its parts, so the string must contain them. */
  @Test
  void words_of_a_substring_are_words_of_the_text() {
    SplittableRandom random = Seeds.random("WordSearchTest.substring");
    for (int round = 0; round < 20_000; round++) {
      Bytes text = Bytes.utf8(text(random, 20));
      int from = random.nextInt(text.length() + 1);
      int length = random.nextInt(text.length() - from + 1);
      Bytes part = Bytes.copyOf(text.unsafeArray(), from, length);
      assertThat(new Tokenizer().words(text))
          .as("%s in %s", part.utf8(), text.utf8())
          .containsAll(WordsOfSubstring.of(part));
    }
  }

  /** The search relies on this; a later Unicode version could add more. */
  @Test
  void two_letters_beyond_ascii_have_an_ascii_lower_case() {
    assertThat(
            IntStream.rangeClosed(0x80, Character.MAX_CODE_POINT)
                .filter(letter -> Character.toLowerCase(letter) < 0x80))
        .containsExactly(0x130, 0x212a);
  }
}
