package io.heliograph.logindex.record;

import io.heliograph.logindex.body.JsonBodyText;
import io.heliograph.storage.attribute.AttributeTerms;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.Tokenizer;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.Bytes;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects candidate pages for a field inside the body: pages that contain the words of the field's
 * name and value. Only the string values of maps and arrays are indexed, so a page with such bodies
 * is skipped only if a required string is missing.
 */
final class BodyFieldTerms {

  /** A dot between digits joins two keys into one word, unless the keys are nested in the body. */
  private static final Pattern DOT_BETWEEN_DIGITS = Pattern.compile("[0-9]\\.[0-9]");

  private static final Candidates HAS_MAPS =
      new Candidates.Term(RecordTerms.BODY_FIELD, RecordTerms.NON_STRING);

  private BodyFieldTerms() {}

  static Candidates compare(String name, Comparison comparison, Value value) {
    if (comparison != Comparison.EQUAL) {
      return exists(name);
    }
    return switch (value) {
      case Value.Text(Bytes utf8) ->
          JsonBodyText.isPlain(utf8.utf8())
              ? Candidates.allOf(List.of(words(utf8), exists(name)))
              : exists(name);
      case Value.Int(long number) -> inText(name, NumberWords.candidates(number));
      case Value.Real(double number) -> {
        Long integer = AttributeTerms.wholeNumber(number);
        yield integer == null ? exists(name) : inText(name, NumberWords.candidates(integer));
      }
      case Value.Bool(boolean truth) -> inText(name, words(Bytes.utf8(Boolean.toString(truth))));
      case Value.Binary ignored -> Candidates.NONE;
    };
  }

  static Candidates exists(String name) {
    return inText(name, Candidates.ALL);
  }

  private static Candidates inText(String name, Candidates ofValue) {
    String path = name.substring(RecordFields.IN_BODY.length());
    boolean isIndexed = JsonBodyText.isPlain(path) && !DOT_BETWEEN_DIGITS.matcher(path).find();
    Candidates ofPath = isIndexed ? words(Bytes.utf8(path)) : Candidates.ALL;
    return Candidates.anyOf(List.of(Candidates.allOf(List.of(ofPath, ofValue)), HAS_MAPS));
  }

  private static Candidates words(Bytes text) {
    return Candidates.anyOf(
        new Tokenizer().indexedWords(text).stream().map(BodyFieldTerms::terms).toList());
  }

  private static Candidates terms(List<Bytes> words) {
    return Candidates.allOf(
        words.stream()
            .<Candidates>map(word -> new Candidates.Term(RecordTerms.WORD_FIELD, word))
            .toList());
  }
}
