package io.heliograph.cli.log;

/** Reads what a query wants, in one of the languages. */
interface LogReading {

  /** Prints what is there. */
  void find(String query, boolean isOldestFirst);
}
