package io.heliograph.storage.filter;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the strings that may contain given words by searching for bytes, which is many times faster
 * than tokenizing every string. Immutable.
 */
final class WordSearch {

  /*
   * A word is lower-cased, but the input is not. ASCII letters are searched in either case, and so
   * are the two other letters whose lower case is an ASCII letter. Non-ASCII letters have no such
   * short list, so only the ASCII part of a word is searched for. A string with hidden bytes inside
   * a word is tokenized.
   */

  private static final String CAPITAL_I_WITH_DOT = "\u0130";
  private static final String CAPITAL_I_AND_DOT = "I\u0307";
  private static final String KELVIN_SIGN = "\u212a";

  private static final List<ByteSearch> HIDDEN =
      List.of(ByteSearch.of("\0", false), ByteSearch.of("\u001b", false));

  /** A string with the words contains one of these. If empty, no string can be ruled out. */
  private final List<ByteSearch> forms;

  private WordSearch(List<ByteSearch> forms) {
    this.forms = forms;
  }

  /**
   * @param words the tokenized words
   */
  static WordSearch of(List<Bytes> words) {
    Bytes longest = Bytes.EMPTY;
    for (Bytes word : words) {
      Bytes part = longestAscii(word);
      longest = part.length() > longest.length() ? part : longest;
    }
    List<ByteSearch> forms = new ArrayList<>();
    if (longest.length() > 0) {
      forms.add(ByteSearch.of(longest.toArray(), true));
      String part = longest.utf8();
      if (part.indexOf('i') >= 0) {
        forms.add(ByteSearch.of(CAPITAL_I_WITH_DOT, false));
        forms.add(ByteSearch.of(CAPITAL_I_AND_DOT, false));
      }
      if (part.indexOf('k') >= 0) {
        forms.add(ByteSearch.of(KELVIN_SIGN, false));
      }
    }
    return new WordSearch(forms);
  }

  private static Bytes longestAscii(Bytes word) {
    byte[] letters = word.unsafeArray();
    int from = 0;
    int length = 0;
    int begin = 0;
    for (int at = 0; at < letters.length; at++) {
      begin = letters[at] < 0 ? at + 1 : begin;
      if (at + 1 - begin > length) {
        from = begin;
        length = at + 1 - begin;
      }
    }
    return Bytes.copyOf(letters, from, length);
  }

  /** Whether the ASCII part that is searched for can come from an escaped İ or Kelvin sign. */
  boolean missesEscapedLetters() {
    return forms.size() > 1;
  }

  /** The matching entries, for a predicate that only strings with the words can satisfy. */
  RowSet entries(BytesColumn column, TextScan.BytesPredicate test, SearchBudget budget) {
    if (forms.isEmpty() || column.entryCount() == 0) {
      return TextScan.entries(column, test, budget);
    }
    // Variables are plain ASCII, so the examples of the templates have all other bytes.
    byte[] examples = column.dataOfExamples();
    int end = column.end(column.exampleCount() - 1);
    if (VisibleText.isVisibleAscii(examples, 0, end)) {
      return TextScan.entriesWith(forms.getFirst(), column, test, budget);
    }
    RowSet found = TextScan.entriesWithAny(forms, column, test, budget);
    if (VisibleText.hides(examples, 0, end)) {
      found.or(
          TextScan.entriesWithAny(
              HIDDEN,
              column,
              (data, offset, length) ->
                  VisibleText.hidesWithinWord(data, offset, offset + length)
                      && test.matches(data, offset, length),
              budget));
    }
    return found;
  }
}
