package io.heliograph.logindex.result;

/** OTLP's severity numbers in ranges of four, in the order of the API's histogram. */
public enum SeverityRange {
  /** No severity, or a number that OTLP doesn't define. */
  UNSPECIFIED(0, 0),
  TRACE(1, 4),
  DEBUG(5, 8),
  INFO(9, 12),
  WARN(13, 16),
  ERROR(17, 20),
  FATAL(21, 24);

  private final int least;
  private final int greatest;

  SeverityRange(int least, int greatest) {
    this.least = least;
    this.greatest = greatest;
  }

  /** The range's index in the API's histogram. */
  public int number() {
    return (greatest + 3) / 4;
  }

  /** The least severity number of the range. */
  public int least() {
    return least;
  }

  /** The greatest severity number of the range. */
  public int greatest() {
    return greatest;
  }

  /** Returns the index in the API's histogram of a severity number's range. */
  public static int numberOf(long severityNumber) {
    return severityNumber < 1 || severityNumber > 24 ? 0 : (int) (severityNumber + 3) / 4;
  }
}
