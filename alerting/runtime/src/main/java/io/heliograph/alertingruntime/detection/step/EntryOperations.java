package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Selects the operations that a detector models: a service's entry operations (server and consumer
 * spans), or all operations of a service that has none. Also detects new versions. Confined to one
 * thread.
 */
public final class EntryOperations {

  private static final List<String> ENTRIES = List.of("SPAN_KIND_SERVER", "SPAN_KIND_CONSUMER");

  /** The maximum versions per service. Bounds memory if each instance has its own version. */
  private static final int VERSIONS_MAX = 100;

  /** Services that have ever had an entry operation. */
  private final SortedSet<String> entered = new TreeSet<>();

  private final SortedMap<String, SortedSet<String>> versions = new TreeMap<>();

  public Step step(SeenStep seen) {
    for (Operation operation : seen.operations().keySet()) {
      if (ENTRIES.contains(operation.kind())) {
        entered.add(operation.service());
      }
    }
    List<Step.Counts> counts = new ArrayList<>();
    seen.operations()
        .forEach((operation, sums) -> {
          if (ENTRIES.contains(operation.kind()) || !entered.contains(operation.service())) {
            counts.add(sums.counts(operation));
          }
        });
    return new Step(
        seen.unixSeconds(),
        counts,
        List.copyOf(seen.calls()),
        seen.versions().stream().filter(this::isNew).toList(),
        seen.isIncomplete());
  }

  /** A service's first version does not count as a deployment. */
  private boolean isNew(Step.Deploy running) {
    SortedSet<String> known = versions.get(running.service());
    if (known == null) {
      versions.put(running.service(), new TreeSet<>(List.of(running.version())));
      return false;
    }
    return known.size() < VERSIONS_MAX && known.add(running.version());
  }

  public void encode(ByteOutput out) {
    encode(entered, out);
    out.varint(versions.size());
    versions.forEach((service, known) -> {
      out.string(service);
      encode(known, out);
    });
  }

  private static void encode(SortedSet<String> texts, ByteOutput out) {
    out.varint(texts.size());
    texts.forEach(text -> out.string(text));
  }

  public static EntryOperations decode(ByteInput in) {
    EntryOperations decoded = new EntryOperations();
    decode(in, decoded.entered);
    for (int left = in.count(); left > 0; left--) {
      SortedSet<String> known = new TreeSet<>();
      decoded.versions.put(in.string(), known);
      decode(in, known);
    }
    return decoded;
  }

  private static void decode(ByteInput in, SortedSet<String> texts) {
    for (int left = in.count(); left > 0; left--) {
      texts.add(in.string());
    }
  }
}
