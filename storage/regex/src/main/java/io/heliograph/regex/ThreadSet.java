package io.heliograph.regex;

/**
 * The automaton threads at one input position, at most one per step. All of them have consumed the
 * same bytes, so either all are between two code points or all are within the same one. Confined to
 * one thread.
 */
final class ThreadSet {

  /** Memory for each step of the program. */
  static final long STEP_BYTES = 3L * Integer.BYTES;

  private final int[] steps;
  private final int[] utf8States;

  /** For each step in the set, its index in {@link #steps}. */
  private final int[] indexes;

  private int count;

  ThreadSet(int programSize) {
    steps = new int[programSize];
    utf8States = new int[programSize];
    indexes = new int[programSize];
  }

  void clear() {
    count = 0;
  }

  int count() {
    return count;
  }

  int step(int index) {
    return steps[index];
  }

  /** Where thread {@code index} is within a code point. */
  int utf8State(int index) {
    return utf8States[index];
  }

  boolean contains(int step) {
    int index = indexes[step];
    return index < count && steps[index] == step;
  }

  /** Adds a thread; returns false if the step already has one. */
  boolean add(int step, int utf8State) {
    if (contains(step)) {
      return false;
    }
    indexes[step] = count;
    steps[count] = step;
    utf8States[count++] = utf8State;
    return true;
  }

  /** Thread {@code index} as one number. */
  long thread(int index) {
    return (long) steps[index] << 32 | utf8States[index];
  }

  /** Replaces the threads with others, encoded as by {@link #thread}. */
  void set(long[] threads) {
    clear();
    for (long thread : threads) {
      add((int) (thread >>> 32), (int) thread);
    }
  }
}
