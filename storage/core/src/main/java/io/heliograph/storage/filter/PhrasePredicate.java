package io.heliograph.storage.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches consecutive words. Bit i of the state means that the phrase's words up to index i were
 * just seen, so each input word advances all partial matches at once. Confined to one thread.
 */
final class PhrasePredicate
    implements ValuePredicate, Tokenizer.TokenSink, TextScan.BytesPredicate {

  private final Tokenizer tokenizer;
  private final List<Bytes> words;
  private final boolean lastIsPrefix;
  private final boolean includesEscaped;
  private final boolean decodesLetters;
  private final WordSearch search;
  private final long lastWordBit;

  /** Whether no word can be, or be part of, a word with a variable or a UUID. */
  private final boolean ignoresVariables;

  /** One for each word; none unless the text is ASCII. */
  private final WordNeighbours[] neighbours;

  /** A phrase of constant ASCII words as it is usually written, with single spaces; else null. */
  private final @Nullable WordNeighbours spaced;

  private long state;
  private boolean matched;

  PhrasePredicate(
      Tokenizer tokenizer,
      List<Bytes> words,
      boolean lastIsPrefix,
      boolean includesEscaped,
      boolean decodesLetters) {
    this.decodesLetters = decodesLetters;
    this.tokenizer = tokenizer;
    this.words = words;
    this.lastIsPrefix = lastIsPrefix;
    this.includesEscaped = includesEscaped;
    this.search = WordSearch.of(words);
    byte[] last = words.getLast().unsafeArray();
    this.ignoresVariables =
        !(lastIsPrefix && TextTemplate.isHex(last[last.length - 1]))
            && words.stream().allMatch(PhrasePredicate::isConstant);
    this.neighbours =
        IntStream.range(0, decodesLetters ? 0 : words.size())
            .mapToObj(
                i -> new WordNeighbours(words.get(i).toArray(), isPrefix(i), ignoresVariables))
            .toArray(WordNeighbours[]::new);
    this.spaced =
        neighbours.length > 1 && ignoresVariables
            ? new WordNeighbours(
                words.stream().map(Bytes::utf8).collect(joining(" ")).getBytes(UTF_8),
                lastIsPrefix,
                true)
            : null;
    this.lastWordBit = 1L << (words.size() - 1);
  }

  @Override
  public boolean searchesNestedStrings() {
    return true;
  }

  @Override
  public boolean text(byte[] data, int offset, int length) {
    TemplateMatch match = byNeighbours(data, offset, offset + length);
    return match == TemplateMatch.SOME
        ? tokenized(data, offset, length)
        : match == TemplateMatch.ALL;
  }

  /** Neighbours rule out a phrase that lacks a word, but confirm only its usual spelling. */
  private TemplateMatch byNeighbours(byte[] data, int from, int to) {
    if (spaced != null && spaced.find(data, from, to) == TemplateMatch.ALL) {
      return TemplateMatch.ALL;
    }
    TemplateMatch match = neighbours.length == 1 ? TemplateMatch.ALL : TemplateMatch.SOME;
    for (int i = 0; i < neighbours.length && match != TemplateMatch.NONE; i++) {
      match = match.and(neighbours[i].find(data, from, to));
    }
    return match;
  }

  private boolean tokenized(byte[] data, int offset, int length) {
    return hasWords(data, offset, length)
        || (decodesLetters
            && EscapedLetters.decode(data, offset, offset + length)
                .filter(decoded -> hasWords(decoded.unsafeArray(), 0, decoded.length()))
                .isPresent());
  }

  private boolean hasWords(byte[] data, int offset, int length) {
    if (!hasWordsAsWritten(data, offset, length) && includesEscaped) {
      state = 0;
      tokenizer.tokenizeUnescaped(data, offset, length, this);
    }
    return matched;
  }

  private boolean hasWordsAsWritten(byte[] data, int offset, int length) {
    state = 0;
    matched = false;
    tokenizer.tokenize(data, offset, length, this);
    return matched;
  }

  @Override
  public int entriesRead(BytesColumn column) {
    return ignoresVariables && !decodesLetters ? column.exampleCount() : column.entryCount();
  }

  @Override
  public RowSet texts(BytesColumn column, SearchBudget budget) {
    RowSet found = search.entries(column, this, budget);
    if (decodesLetters && search.missesEscapedLetters()) {
      found.or(TextScan.entriesWith(EscapedLetters.START, column, this, budget));
    }
    return found;
  }

  @Override
  public boolean matches(byte[] data, int offset, int length) {
    return text(data, offset, length);
  }

  /**
   * A word with a variable has a digit, so it is none of the wanted words. The example therefore
   * decides, unless a variable can be part of a colour code or an escape.
   */
  @Override
  public TemplateMatch ofTemplate(byte[] data, int offset, int length, TemplateMatch contained) {
    if (!ignoresVariables) {
      return TemplateMatch.SOME;
    }
    int end = offset + length;
    TemplateMatch match = byNeighbours(data, offset, end);
    if (match != TemplateMatch.SOME || VisibleText.hides(data, offset, end)) {
      return match;
    }
    if (WordNeighbours.hasVariableEscape(data, offset, end)) {
      return hasWordsAsWritten(data, offset, length) ? TemplateMatch.ALL : TemplateMatch.SOME;
    }
    return tokenized(data, offset, length) ? TemplateMatch.ALL : TemplateMatch.NONE;
  }

  private static boolean isConstant(Bytes word) {
    byte[] letters = word.unsafeArray();
    return TextTemplate.nextDigit(letters, 0, letters.length) == letters.length
        && IntStream.range(0, letters.length)
            .anyMatch(at -> letters[at] != '-' && !TextTemplate.isHex(letters[at]));
  }

  @Override
  public void token(byte[] buffer, int offset, int length) {
    long matchingWords = 0;
    for (int i = 0; i < words.size(); i++) {
      if (isWord(i, buffer, offset, length)) {
        matchingWords |= 1L << i;
      }
    }
    long advanced = (state << 1) | 1;
    state = advanced & matchingWords;
    matched |= (state & lastWordBit) != 0;
  }

  private boolean isPrefix(int i) {
    return lastIsPrefix && i == words.size() - 1;
  }

  private boolean isWord(int i, byte[] buffer, int offset, int length) {
    Bytes word = words.get(i);
    return isPrefix(i)
        ? length >= word.length() && word.contentEquals(buffer, offset, word.length())
        : word.contentEquals(buffer, offset, length);
  }
}
