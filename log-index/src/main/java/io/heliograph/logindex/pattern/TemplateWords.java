package io.heliograph.logindex.pattern;

import com.google.common.primitives.Ints;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import java.util.Arrays;
import java.util.List;

/**
 * Splits the templates of a dictionary into numbered words, each template at most once. Confined to
 * one thread.
 */
final class TemplateWords {

  /** The placeholder for a word in a shape. Never occurs in UTF-8. */
  private static final byte WORD = (byte) 0xfe;

  private final BytesDictionary templates;
  private final MergePass pass;
  private final BytesDictionary words = new BytesDictionary();
  private final BytesDictionary shapes = new BytesDictionary();
  private final int wildcard = words.add(new byte[] {TextRuns.WILDCARD}, 0, 1);
  private final byte[] shapeBuffer = new byte[TemplateBuilder.LENGTH_MAX * 2];
  private int[] wordBuffer = new int[TemplateBuilder.LENGTH_MAX * 2];

  /** By template; null until it is split. */
  private int[][] wordsOf = {};

  private int[] shapeOf = {};

  /** For each word, the last call of {@link #distinct} that saw it. */
  private int[] seenAt = {};

  private int calls;

  TemplateWords(BytesDictionary templates, MergePass pass) {
    this.templates = templates;
    this.pass = pass;
  }

  MergePass pass() {
    return pass;
  }

  /** The numbers of a template's words; read-only. */
  int[] words(int template) {
    if (template >= wordsOf.length) {
      wordsOf = Arrays.copyOf(wordsOf, 2 * templates.size());
      shapeOf = Arrays.copyOf(shapeOf, wordsOf.length);
    }
    if (wordsOf[template] == null) {
      split(template);
    }
    return wordsOf[template];
  }

  /** A number that templates share if they differ only in words. Call {@link #words} first. */
  int shape(int template) {
    return shapeOf[template];
  }

  private void split(int template) {
    byte[] text = templates.entry(template).unsafeArray();
    int count = 0;
    int length = 0;
    for (int at = 0; at < text.length; ) {
      int end = pass.wordEnd(text, at);
      if (end == at) {
        shapeBuffer[length++] = text[at++];
      } else {
        shapeBuffer[length++] = WORD;
        wordBuffer[count++] = words.add(text, at, end - at);
        at = end;
      }
    }
    shapeOf[template] = shapes.add(shapeBuffer, 0, length);
    wordsOf[template] = Arrays.copyOf(wordBuffer, count);
  }

  /**
   * The distinct words at one position of some templates.
   *
   * @param rows results of {@link #words}
   * @param selected indexes of {@code rows}
   */
  int[] distinct(int[][] rows, int[] selected, int position) {
    seenAt = Ints.ensureCapacity(seenAt, words.size(), words.size());
    wordBuffer = Ints.ensureCapacity(wordBuffer, selected.length, 0);
    calls++;
    int count = 0;
    for (int row : selected) {
      int word = rows[row][position];
      if (seenAt[word] != calls) {
        seenAt[word] = calls;
        wordBuffer[count++] = word;
      }
    }
    return Arrays.copyOf(wordBuffer, count);
  }

  boolean hasWildcard(int[] numbers) {
    return Ints.contains(numbers, wildcard);
  }

  boolean isOnlyWildcard(int[] numbers) {
    return numbers.length == 1 && hasWildcard(numbers);
  }

  List<Bytes> texts(int[] numbers) {
    return Arrays.stream(numbers).mapToObj(words::entry).toList();
  }
}
