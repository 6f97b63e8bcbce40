package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.Arrays;

/** Finds the page of an entry number or of a key. {@link TableWriter} encodes it. Immutable. */
final class PageDirectory {

  private final long[] offsets;
  private final int[] firstEntries;

  /** Greater than the keys of earlier pages, and not greater than the page's first key. */
  private final byte[][] separators;

  PageDirectory(byte[] bytes, int pageCount, int entryCount) {
    if (pageCount > bytes.length) {
      throw new CorruptBytesException("directory is too short for " + pageCount + " pages");
    }
    offsets = new long[pageCount];
    firstEntries = new int[pageCount + 1];
    separators = new byte[pageCount][];
    ByteInput in = new ByteInput(bytes);
    long offset = 0;
    for (int page = 0; page < pageCount; page++) {
      long distance = in.varint();
      offset += distance;
      offsets[page] = distance == 0 ? 0 : offset;
      firstEntries[page + 1] = Math.addExact(firstEntries[page], in.size());
      if (firstEntries[page + 1] == firstEntries[page]) {
        throw new CorruptBytesException("page " + page + " has no entries");
      }
      int length = in.size();
      separators[page] = length == 0 ? TableWriter.NO_BYTES : in.bytes(length);
    }
    if (firstEntries[pageCount] != entryCount) {
      throw new CorruptBytesException(
          "entries of a table: " + firstEntries[pageCount] + " (expected: " + entryCount + ")");
    }
  }

  /** The offset of a page's frame; 0 if it has none. */
  long offset(int page) {
    return offsets[page];
  }

  int firstEntry(int page) {
    return firstEntries[page];
  }

  int pageOf(int entry) {
    return floor(Arrays.binarySearch(firstEntries, entry));
  }

  /** The only page of a sorted table that can have a key. */
  int pageOf(byte[] key) {
    return floor(Arrays.binarySearch(separators, key, Arrays::compareUnsigned));
  }

  private static int floor(int searchResult) {
    return searchResult >= 0 ? searchResult : Math.max(0, -2 - searchResult);
  }
}
