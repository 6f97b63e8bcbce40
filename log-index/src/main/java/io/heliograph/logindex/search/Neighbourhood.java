package io.heliograph.logindex.search;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.logindex.result.SharedMessage;

/**
 * The records of one resource around a sort key.
 *
 * @param key the sort key, which need not be the key of a stored record
 * @param before maximum number of earlier records, 0 to 1,000
 * @param after maximum number of later records, 0 to 1,000
 */
public record Neighbourhood(RecordKey key, SharedMessage resource, int before, int after) {

  private static final int NEIGHBOURS_MAX = 1_000;

  public Neighbourhood {
    checkCount(before);
    checkCount(after);
  }

  private static void checkCount(int count) {
    checkArgument(
        count >= 0 && count <= NEIGHBOURS_MAX,
        "invalid number of context records: %s (expected: 0 to %s)",
        count,
        NEIGHBOURS_MAX);
  }
}
