package io.heliograph.regex;

/** The time and memory that matching may use. Both methods throw to stop the match. */
public interface MatchBudget {

  /** Throws if the time limit has passed. */
  void checkTime();

  /** Reserves memory for the automaton; throws if the limit does not allow it. */
  void reserve(long bytes);
}
