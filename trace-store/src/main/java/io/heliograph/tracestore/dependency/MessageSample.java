package io.heliograph.tracestore.dependency;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a fixed number of messages for each consumer, separately for receive and process spans. The
 * choice does not depend on the order in which they are added. Confined to one thread.
 */
final class MessageSample {

  private record Group(String consumer, boolean isReceive) {}

  private final int size;
  private final Map<Group, NavigableSet<ConsumedMessage>> groups = new HashMap<>();
  private boolean isPartial;

  MessageSample(int size) {
    this.size = size;
  }

  void addAll(List<ConsumedMessage> messages) {
    for (ConsumedMessage message : messages) {
      NavigableSet<ConsumedMessage> kept =
          groups.computeIfAbsent(
              new Group(message.consumer(), message.isReceive()),
              _ -> new TreeSet<>(ConsumedMessage.BY_HASH));
      kept.add(message);
      if (kept.size() > size) {
        kept.removeLast();
        isPartial = true;
      }
    }
  }

  /** Whether a message was dropped. */
  boolean isPartial() {
    return isPartial;
  }

  /** The messages, in the order of their spans' start times. */
  List<ConsumedMessage> messages() {
    return groups.values().stream()
        .flatMap(Set::stream)
        .sorted(Comparator.comparingLong(message -> message.timing().startUnixNanos()))
        .toList();
  }
}
