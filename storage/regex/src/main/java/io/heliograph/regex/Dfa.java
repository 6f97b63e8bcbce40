package io.heliograph.regex;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lazily built deterministic automaton for a program. Each state is a state of the {@link
 * NfaSimulation}, and transitions are cached as input is read. Confined to one thread.
 *
 * <p>The cache is cleared when it exceeds {@link #SIZE_BYTES_MAX}. If its states were rarely
 * reused, the following inputs are simulated without caching.
 */
final class Dfa {

  private static final int SIZE_BYTES_MAX = 1 << 20;

  /** The input bytes per state below which caching states is not worthwhile. */
  private static final int BYTES_PER_STATE_MIN = 10;

  /** The input bytes to simulate before caching resumes. */
  private static final int SIMULATED_BYTES = 1 << 16;

  /** The number of automaton thread steps between timeout checks. */
  private static final int CLOCK_INTERVAL = 1 << 16;

  private static final int INITIAL_ROWS = 8;

  /** Memory of a state besides its threads and its row of the table. */
  private static final int STATE_BYTES = 96;

  /*
   * The table entry for a state and a byte is the offset of the next state's row, or one of these.
   */

  private static final int UNKNOWN = 0;
  private static final int NO_MATCH = 1;
  private static final int MATCHED = 2;
  private static final int FIRST_ROW = 3;

  private final NfaSimulation simulation;
  private final MatchStartFinder startFinder;
  private final long programBytes;
  private final int[] byteClasses;

  /** One entry per byte class, plus one for the end of the input. */
  private final int rowLength;

  private final List<NfaSimulation.State> states = new ArrayList<>();
  private final Map<NfaSimulation.State, Integer> rows = new HashMap<>();
  private int[] table;

  /** The row of the start state, or the result if it is the same for every input. */
  private int start = UNKNOWN;

  /** Memory of the states. */
  private long sizeBytes;

  /** The input bytes read since the cache was cleared. */
  private long readBytes;

  /** The remaining input bytes to simulate without caching. */
  private long simulatedBytes;

  private int stoppedAt;
  private int stepsSinceTimeCheck;
  private @Nullable MatchBudget budget;

  /** The peak memory of the states. */
  private long reservedBytes;

  Dfa(Program program, MatchStartFinder startFinder) {
    this.startFinder = startFinder;
    simulation = new NfaSimulation(program);
    byteClasses = program.byteClasses();
    rowLength = byteClasses[255] + 2;
    table = new int[FIRST_ROW + INITIAL_ROWS * rowLength];
    programBytes = program.sizeBytes();
    reservedBytes = (long) table.length * Integer.BYTES;
  }

  /** Charges time and memory to {@code search} from now on. */
  void begin(MatchBudget search) {
    if (!search.equals(budget)) {
      search.reserve(programBytes + reservedBytes);
      budget = search;
    }
  }

  /** The position at which the last input was decided: a byte, or the end. */
  int stoppedAt() {
    return stoppedAt;
  }

  /** Whether {@code data[from, to)} matches. */
  boolean matches(byte[] data, int from, int to) {
    if (simulatedBytes > 0) {
      simulatedBytes -= to - from + 1L;
      return simulation.begin() || simulate(data, from, to);
    }
    int row = start();
    int end = row < FIRST_ROW ? from : to;
    int idle = startFinder.areKnownIn(data, from, end) ? row : UNKNOWN;
    int[] known = table;
    int[] classes = byteClasses;
    for (int at = from; at < end; at++) {
      if (row == idle) {
        at = startFinder.next(data, at, end);
        if (at == end) {
          break;
        }
      }
      int next = known[row + classes[data[at] & 0xff]];
      if (next < FIRST_ROW) {
        next = next == UNKNOWN ? follow(row, data[at] & 0xff) : next;
        if (next == UNKNOWN) {
          if (!clearCache(at - from)) {
            return simulate(data, at + 1, to);
          }
          next = row(simulation.state());
        }
        if (next < FIRST_ROW) {
          return stop(next, from, at);
        }
        known = table;
      }
      row = next;
    }
    return stop(row < FIRST_ROW ? row : end(row), from, end);
  }

  private boolean stop(int result, int from, int at) {
    readBytes += at - from;
    stoppedAt = at;
    return result == MATCHED;
  }

  private int start() {
    if (start == UNKNOWN) {
      start = simulation.begin() ? MATCHED : row(simulation.state());
      if (start == UNKNOWN) {
        clearCache(0);
        start = row(simulation.state());
      }
    }
    return start;
  }

  private int end(int row) {
    int result = table[row + rowLength - 1];
    return result == UNKNOWN ? follow(row, NfaSimulation.END) : result;
  }

  /** Computes and caches a transition; returns unknown if the cache is full. */
  private int follow(int row, int value) {
    simulation.resume(states.get((row - FIRST_ROW) / rowLength));
    boolean isMatched = advance(value);
    int next = isMatched ? MATCHED : simulation.isOver() ? NO_MATCH : row(simulation.state());
    table[row + (value == NfaSimulation.END ? rowLength - 1 : byteClasses[value])] = next;
    return next;
  }

  private boolean advance(int value) {
    stepsSinceTimeCheck += simulation.threadCount() + 1;
    if (stepsSinceTimeCheck > CLOCK_INTERVAL && budget != null) {
      stepsSinceTimeCheck = 0;
      budget.checkTime();
    }
    return simulation.advance(value);
  }

  /** Continues from the simulation's current state. */
  private boolean simulate(byte[] data, int from, int to) {
    for (int at = from; at < to; at++) {
      if (advance(data[at] & 0xff)) {
        return true;
      }
      if (simulation.isOver()) {
        stoppedAt = at;
        return false;
      }
    }
    stoppedAt = to;
    return advance(NfaSimulation.END);
  }

  /** The row of a state, created if necessary; unknown if the cache is full. */
  private int row(NfaSimulation.State state) {
    Integer known = rows.get(state);
    if (known != null) {
      return known;
    }
    int row = FIRST_ROW + states.size() * rowLength;
    int length = row + rowLength <= table.length ? table.length : 2 * table.length;
    long needed = sizeBytes + STATE_BYTES + state.sizeBytes();
    if (needed + (long) length * Integer.BYTES > SIZE_BYTES_MAX && !states.isEmpty()) {
      return UNKNOWN;
    }
    reserve(needed + (long) length * Integer.BYTES);
    table = length == table.length ? table : Arrays.copyOf(table, length);
    sizeBytes = needed;
    states.add(state);
    rows.put(state, row);
    return row;
  }

  private void reserve(long bytes) {
    if (bytes > reservedBytes && budget != null) {
      budget.reserve(bytes - reservedBytes);
    }
    reservedBytes = Math.max(reservedBytes, bytes);
  }

  /**
   * Clears the cache.
   *
   * @param read the bytes read from the current input
   * @return whether caching was worthwhile
   */
  private boolean clearCache(int read) {
    boolean isCacheEffective = readBytes + read >= (long) BYTES_PER_STATE_MIN * states.size();
    simulatedBytes = isCacheEffective ? 0 : SIMULATED_BYTES;
    Arrays.fill(table, UNKNOWN);
    states.clear();
    rows.clear();
    start = UNKNOWN;
    sizeBytes = 0;
    readBytes = 0;
    return isCacheEffective;
  }
}
