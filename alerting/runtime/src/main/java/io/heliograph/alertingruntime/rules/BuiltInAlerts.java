package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.notification.OutageNotice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Turns lasting conditions of shards and servers into alerts. Confined to one thread. */
final class BuiltInAlerts {
  /** Longer than the restart of a shard's only server. */
  private static final Duration THRESHOLD = Duration.ofSeconds(30);

  /**
   * @param subject the name of a server, or the number of a shard
   */
  record Condition(OutageNotice.Kind kind, String subject) {}

  private final Map<Condition, Long> sinceUnixMillis = new LinkedHashMap<>();
  private final Set<Condition> firing = new HashSet<>();

  /**
   * Updates the state. To be called every second.
   *
   * @param isSender whether this server notifies of a condition; it resolves its own alerts
   *     regardless
   * @return the alerts: firing while a condition lasts, and resolved once at its end
   */
  List<OutageNotice> check(
      Collection<Condition> current, Predicate<Condition> isSender, long unixMillis) {
    current.forEach(condition -> sinceUnixMillis.putIfAbsent(condition, unixMillis));
    List<OutageNotice> notices = new ArrayList<>();
    sinceUnixMillis.forEach((condition, since) -> {
      boolean hasEnded = !current.contains(condition);
      if (!hasEnded && isSender.test(condition) && unixMillis - since >= THRESHOLD.toMillis()) {
        firing.add(condition);
      }
      if (firing.contains(condition)) {
        notices.add(
            new OutageNotice(condition.kind, condition.subject, since, hasEnded ? unixMillis : 0));
      }
    });
    sinceUnixMillis.keySet().retainAll(current);
    firing.retainAll(current);
    return notices;
  }
}
