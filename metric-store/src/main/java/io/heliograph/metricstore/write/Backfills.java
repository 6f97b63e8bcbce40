package io.heliograph.metricstore.write;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.head.Backfill;
import io.heliograph.storage.page.Bytes;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** The {@link Backfill} of each open generation. Guarded by the apply lock. */
public final class Backfills {

  private record Key(int partition, String tenant) {}

  private final Map<Key, Backfill> open =
      new TreeMap<>(Comparator.comparingInt(Key::partition).thenComparing(Key::tenant));

  /**
   * The backfill of a tenant's open generation.
   *
   * @param isNew whether the generation has no points yet
   */
  public Backfill of(String tenant, int partition, boolean isNew) {
    return open.compute(
        new Key(partition, tenant), (_, known) -> known == null || isNew ? new Backfill() : known);
  }

  /** Forgets the generations of a log partition, which have ended. */
  void end(int partition) {
    open.keySet().removeIf(key -> key.partition == partition);
  }

  /** Empty if no generation has old points. */
  Bytes encode() {
    ByteOutput out = new ByteOutput(64);
    open.forEach((key, backfill) -> {
      if (!backfill.isEmpty()) {
        out.varint(key.partition);
        out.string(key.tenant);
        backfill.encode(out);
      }
    });
    return Bytes.copyOf(out.toByteArray());
  }

  static Backfills decode(Bytes bytes) {
    Backfills backfills = new Backfills();
    ByteInput in = new ByteInput(bytes.unsafeArray());
    while (in.remaining() > 0) {
      backfills.open.put(new Key(in.size(), in.string()), Backfill.decode(in));
    }
    return backfills;
  }
}
