package io.heliograph.regex;

import java.util.Arrays;

/**
 * Simulates a program by advancing all its automaton threads together, byte by byte. A byte takes
 * time in proportion to the number of threads, at most the size of the program. Confined to one
 * thread.
 */
final class NfaSimulation {

  /** Represents the end of the input. */
  static final int END = -1;

  /** Everything that determines the result for the rest of the input. Immutable. */
  static final class State {

    /** See {@link ThreadSet#thread}; ascending, so that the same threads are the same state. */
    private final long[] threads;

    /** The context before the position, see {@link Condition}. */
    private final int before;

    private State(long[] threads, int before) {
      this.threads = threads;
      this.before = before;
    }

    long sizeBytes() {
      return (long) threads.length * Long.BYTES;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof State that
          && before == that.before
          && Arrays.equals(threads, that.threads);
    }

    @Override
    public int hashCode() {
      return 31 * Arrays.hashCode(threads) + before;
    }
  }

  private final Program program;

  /** The stack of fork targets still to visit. */
  private final int[] pending;

  private ThreadSet currentThreads;
  private ThreadSet nextThreads;
  private int before;

  NfaSimulation(Program program) {
    this.program = program;
    this.pending = new int[program.size()];
    this.currentThreads = new ThreadSet(program.size());
    this.nextThreads = new ThreadSet(program.size());
  }

  /** Resets to the start of an input; returns true if every input matches. */
  boolean begin() {
    currentThreads.clear();
    before = Condition.NOTHING;
    reach(currentThreads, program.start());
    return program.endsAnywhere() && currentThreads.contains(Program.MATCH);
  }

  /** Whether no continuation of the input can match. */
  boolean isOver() {
    return currentThreads.count() == 0;
  }

  /** Number of threads. */
  int threadCount() {
    return currentThreads.count();
  }

  State state() {
    long[] threads = new long[currentThreads.count()];
    int count = 0;
    boolean hasChecks = false;
    for (int i = 0; i < currentThreads.count(); i++) {
      Program.Kind kind = program.kind(currentThreads.step(i));
      hasChecks |= kind == Program.Kind.CHECK;
      // Forks can be omitted, because their targets are in the set too.
      if (kind != Program.Kind.FORK) {
        threads[count++] = currentThreads.thread(i);
      }
    }
    Arrays.sort(threads, 0, count);
    return new State(Arrays.copyOf(threads, count), hasChecks ? before : Condition.OTHER);
  }

  void resume(State state) {
    currentThreads.set(state.threads);
    before = state.before;
  }

  /**
   * Consumes a byte, or {@link #END}.
   *
   * @return whether the input matches regardless of what follows
   */
  boolean advance(int value) {
    int after = value == END ? Condition.NOTHING : Condition.sideOf(value);
    nextThreads.clear();
    // Checks that hold add threads to the set that this loop iterates over.
    for (int i = 0; i < currentThreads.count(); i++) {
      int step = currentThreads.step(i);
      switch (program.kind(step)) {
        case TAKE -> take(step, currentThreads.utf8State(i), value);
        case CHECK -> {
          if (program.condition(step).holds(before, after)) {
            reach(currentThreads, program.next(step));
          }
        }
        case FORK, MATCH -> {}
      }
    }
    boolean isMatched =
        currentThreads.contains(Program.MATCH) && (value == END || program.endsAnywhere());
    ThreadSet taken = currentThreads;
    currentThreads = nextThreads;
    nextThreads = taken;
    before = after;
    return isMatched || (program.endsAnywhere() && currentThreads.contains(Program.MATCH));
  }

  private void take(int step, int utf8State, int value) {
    int followed = value == END ? Utf8Automaton.NO_MATCH : program.follow(utf8State, value);
    if (followed == Utf8Automaton.ACCEPTED) {
      reach(nextThreads, program.next(step));
    } else if (followed != Utf8Automaton.NO_MATCH) {
      nextThreads.add(step, followed);
    }
  }

  /** Adds a thread in {@code first} and, past forks, in all steps that it leads to. */
  private void reach(ThreadSet threads, int first) {
    int count = 0;
    pending[count++] = first;
    while (count > 0) {
      int step = pending[--count];
      while (threads.add(step, program.argument(step)) && program.kind(step) == Program.Kind.FORK) {
        pending[count++] = program.argument(step);
        step = program.next(step);
      }
    }
  }
}
