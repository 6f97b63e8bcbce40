package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.promql.series.Labels;
import io.heliograph.wire.Slice;

/**
 * Hashes label sets. The hash of a set is the sum of its labels' hashes, so those of a resource and
 * of a point's attributes can be computed separately. It is the same on all servers.
 */
final class LabelHash {

  private LabelHash() {}

  static long ofName(String name) {
    return ofLabel(0, name);
  }

  static long ofLabel(long nameHash, Slice value) {
    return ByteHash.hash(
        ByteHash.hash(value.array(), value.offset(), value.length(), nameHash), nameHash);
  }

  private static long ofLabel(long nameHash, String value) {
    byte[] bytes = value.getBytes(UTF_8);
    return ofLabel(nameHash, new Slice().wrap(bytes, 0, bytes.length));
  }

  static long of(Labels labels) {
    long[] sum = {0};
    labels.forEach((name, value) -> sum[0] += ofLabel(ofName(name), value));
    return sum[0];
  }
}
