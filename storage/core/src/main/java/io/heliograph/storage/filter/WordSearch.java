package io.heliograph.storage.filter;

import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the texts that can have some words by searching for bytes, which is many times faster than
 * to cut every text into words. Immutable.
 */
final class WordSearch {

  /*
   * A word is lower-cased, the text is not. ASCII letters are searched in either case, and so are
   * the two others whose lower case is an ASCII letter. For letters beyond ASCII there is no such
   * short list, so only the ASCII part of a word is searched for. Where something that isn't seen
   * interrupts a word, the text is cut into words.
   */

  private static final String CAPITAL_I_WITH_DOT = "\u0130";
  private static final String CAPITAL_I_AND_DOT = "I\u0307";
  private static final String KELVIN_SIGN = "\u212a";

  /** A text with the words has one of these; if there is none, nothing is known. */
  private final List<ByteSearch> forms;

  private WordSearch(List<ByteSearch> forms) {
    this.forms = forms;
  }

  /**
   * @param words as the tokenizer cuts them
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

  /** The entries that match, for a test that no text passes without the words. */
  RowSet entries(BytesColumn column, TextScan.BytesPredicate test, SearchBudget budget) {
    RowSet found = TextScan.entriesWithAny(forms, column, test, budget);
    if (!forms.isEmpty() && hides(column)) {
      found.or(
          TextScan.entries(
              column,
              (data, offset, length) ->
                  VisibleText.hidesWithinWord(data, offset, offset + length)
                      && test.matches(data, offset, length),
              budget));
    }
    return found;
  }

  /** Whether a word may be written with something in it that isn't seen. */
  private static boolean hides(BytesColumn column) {
    int entries = column.entryCount();
    return entries > 0
        && VisibleText.hides(column.data(), column.start(0), column.end(entries - 1));
  }
}
