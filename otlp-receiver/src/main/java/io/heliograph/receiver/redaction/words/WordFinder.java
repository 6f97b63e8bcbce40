package io.heliograph.receiver.redaction.words;

/**
 * Iterates from left to right over the matches (words) of one kind in a string. Matches are not
 * empty and do not overlap. The string need not be valid UTF-8.
 *
 * <p>Mutable and reusable. Confined to one thread.
 */
public abstract class WordFinder extends TextView {

  /** The index at which the search continues. */
  int position;

  private int start;
  private int end;

  WordFinder() {}

  /**
   * Whether a byte is a trigger. Every match needs one, so a string without triggers is skipped.
   */
  public abstract boolean isTrigger(int character);

  /** Whether the finder needs the text without its {@link Colours}, instead of both versions. */
  public boolean needsUncolouredText() {
    return false;
  }

  /** Starts before the first word in {@code array[from, to)}. */
  public void reset(byte[] array, int from, int to) {
    view(array, from, to);
    position = from;
  }

  /** Moves to the next word; false if there is none. */
  public abstract boolean next();

  /** Index in the array of the word's first byte. */
  public final int start() {
    return start;
  }

  /** Index in the array after the word's last byte. */
  public final int end() {
    return end;
  }

  /** Makes {@code [from, to)} the current word, and continues after it. */
  final boolean found(int from, int to) {
    start = from;
    end = to;
    position = Math.max(position, to);
    return true;
  }

  /** Moves past the next occurrence of a character; false if there is none. */
  final boolean seek(char character) {
    int index = position;
    while (index < limit && text[index] != character) {
      index++;
    }
    position = Math.min(limit, index + 1);
    return index < limit;
  }
}
