package io.heliograph.storage.filter;

import static io.heliograph.storage.filter.TemplateMatch.ALL;
import static io.heliograph.storage.filter.TemplateMatch.NONE;
import static io.heliograph.storage.filter.TemplateMatch.SOME;

import io.heliograph.base.text.Escapes;
import io.heliograph.regex.ByteSearch;

/**
 * Decides whether a string has an ASCII word from the bytes around each occurrence, so that few
 * strings need the {@link Tokenizer}. Immutable.
 *
 * <p>For the word order, {@code Service#532 order} gives ALL, and {@code Service#532 reorder} gives
 * NONE. {@code %20order} gives SOME, because an escape can touch the word.
 */
final class WordNeighbours {

  /** A longer way back to a possible escape is left to the tokenizer, which takes linear time. */
  private static final int REACH_MAX = 64;

  private final ByteSearch word;
  private final boolean isPrefix;
  private final boolean mayBeInUuid;

  /**
   * The end of the word that is searched for. In {@code %20accepted}, the variable is 20acce, so
   * the example of that template may be {@code %21pted}. It still has the anchor, pted.
   */
  private final ByteSearch anchor;

  /**
   * @param isConstant whether no variable of a template can be part of the word. The result for an
   *     example then holds for all strings of its template
   */
  WordNeighbours(byte[] word, boolean isPrefix, boolean isConstant) {
    int hexEnd = TextTemplate.runEnd(word, 0, word.length);
    this.word = ByteSearch.of(word, true);
    this.isPrefix = isPrefix;
    this.mayBeInUuid = hexEnd == word.length || !Tokenizer.isAsciiWordPart(word[hexEnd]);
    this.anchor = this.word.part(isConstant ? hexEnd : 0, word.length);
  }

  /** Whether {@code text[from, to)} has the word; SOME if only the tokenizer can tell. */
  TemplateMatch find(byte[] text, int from, int to) {
    TemplateMatch match = NONE;
    for (int at = anchor.find(text, from, to); at >= 0; at = anchor.find(text, at + 1, to)) {
      TemplateMatch after = after(text, at + anchor.length(), to);
      match = after == NONE ? match : match.or(after.and(before(text, from, at)));
      if (match == ALL) {
        return ALL;
      }
    }
    // Other bytes can spell the word without an occurrence, as a colour code inside it does.
    return match == NONE && VisibleText.isVisibleAscii(text, from, to) ? NONE : SOME;
  }

  /** An escape begins with a separator, so it cannot change where a word ends. */
  private TemplateMatch after(byte[] text, int end, int to) {
    TemplateMatch ends = end == to ? ALL : separates(text[end], text[end - 1]);
    // A UUID must end before ASCII, but a combining mark can turn = into a sign beyond it.
    if (mayBeInUuid
        && (isPrefix || (end + 1 < to && !VisibleText.isVisibleAscii(text, end + 1, end + 2)))) {
      return SOME;
    }
    return isPrefix && ends == NONE ? ALL : ends;
  }

  private TemplateMatch before(byte[] text, int from, int at) {
    int end = at + anchor.length();
    int start = end - word.length();
    TemplateMatch begins = NONE;
    if (start >= from && word.find(text, start, end) == start) {
      begins = start == from ? ALL : separates(text[start - 1], text[start]);
    }
    // A terminal sequence can also remove the separator, or the first letter.
    int reach = begins == NONE ? at : start - 1;
    while (reach > from && at - reach < REACH_MAX && isInEscape(text[reach - 1])) {
      reach--;
    }
    if (reach <= from) {
      return begins;
    }
    boolean isTouched =
        at - reach >= REACH_MAX
            || text[reach - 1] == TerminalSequence.ESCAPE
            || (begins == NONE && Escapes.mayStart(text[reach - 1]));
    return isTouched ? SOME : begins;
  }

  /** Whether a byte separates the word, whose nearest byte is {@code edge}, from the rest. */
  private TemplateMatch separates(byte neighbour, byte edge) {
    if (Tokenizer.isAsciiWordPart(neighbour)) {
      return NONE;
    }
    boolean mayJoin =
        neighbour <= 0
            || neighbour == TerminalSequence.ESCAPE
            || (neighbour == '.' && TextTemplate.isDigit(edge))
            || (neighbour == '-' && mayBeInUuid);
    return mayJoin ? SOME : ALL;
  }

  /** Whether an escape or a terminal sequence can continue with a byte. */
  private static boolean isInEscape(byte letter) {
    return Tokenizer.isAsciiWordPart(letter) || "[;:?()".indexOf(letter) >= 0;
  }

  /**
   * Whether a variable may be part of an escape, so that the strings of a template differ in their
   * words: {@code %20order} has the word order, and {@code %41order} has not.
   */
  static boolean hasVariableEscape(byte[] text, int from, int to) {
    boolean isOpen = false;
    for (int at = from; at < to; at++) {
      if (isOpen && TextTemplate.isDigit(text[at])) {
        return true;
      }
      isOpen = Escapes.mayStart(text[at]) || (isOpen && isInEscape(text[at]));
    }
    return false;
  }
}
