package io.heliograph.testkit.release;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks hand-written encodings that servers send to each other. A round trip does not show a
 * change of both the writer and the reader, which a server of a release would misread.
 */
public final class ReleasedBytes {

  private ReleasedBytes() {}

  /**
   * Returns one message for each sample that a release encoded differently.
   *
   * @param file the file name within each release's directory
   * @param samples encoded values by name, whose fields should all differ from each other
   */
  public static List<String> changed(String file, Map<String, byte[]> samples) throws IOException {
    SortedMap<String, String> present = new TreeMap<>();
    samples.forEach((name, bytes) -> present.put(name, HexFormat.of().formatHex(bytes)));
    return ReleasedNames.lost(file, present);
  }
}
