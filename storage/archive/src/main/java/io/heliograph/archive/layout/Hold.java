package io.heliograph.archive.layout;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/** A server's list of its units, which protects them from garbage collection. */
public final class Hold {

  private static final CheckedFile FORMAT = new CheckedFile("HGHO", 1);

  private Hold() {}

  /** Encodes a hold from the keys of the units' data. */
  public static byte[] encode(Set<String> keys) {
    ByteOutput out = new ByteOutput(4_096);
    encode(keys, out);
    return FORMAT.encode(out);
  }

  static void encode(Set<String> keys, ByteOutput out) {
    out.list(keys, key -> CommitFields.text(out, key));
  }

  public static Set<String> decode(String key, byte[] bytes) {
    return FORMAT.decode(Path.of(key), bytes, Hold::decode);
  }

  static Set<String> decode(ByteInput in) {
    Set<String> keys = new LinkedHashSet<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      keys.add(CommitFields.text(in));
    }
    return keys;
  }
}
