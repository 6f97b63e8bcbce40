package io.heliograph.receiver.redaction.words;

/**
 * Steps over the words of one kind in a text, from left to right. Words are not empty and do not
 * overlap. The text need not be valid UTF-8.
 *
 * <p>Mutable and reusable. Confined to one thread.
 */
public abstract class WordFinder extends TextView {

  /** Where the search goes on. */
  int position;

  private int start;
  private int end;

  WordFinder() {}

  /** Whether this may be the byte that each word needs: a text without any is passed over. */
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

  /** Makes {@code [from, to)} the current word, and goes on after it. */
  final boolean found(int from, int to) {
    start = from;
    end = to;
    position = Math.max(position, to);
    return true;
  }

  /** Moves past the next such character; false if there is none. */
  final boolean seek(char character) {
    int index = position;
    while (index < limit && text[index] != character) {
      index++;
    }
    position = Math.min(limit, index + 1);
    return index < limit;
  }
}
