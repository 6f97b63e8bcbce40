package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.page.Bytes;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.SpanRole;
import io.heliograph.wire.trace.SpanWork;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which spans are a service's <i>requests</i>: its server and consumer spans. A <i>job</i>
 * has none except probes, and its requests are the first of these that it has: internal root spans,
 * so that a run counts once; other internal spans; client and producer spans.
 */
final class RequestRule {

  /** OTLP span kinds. */
  private static final int SERVER = 2;

  private static final int CONSUMER = 5;

  private RequestRule() {}

  /**
   * Selects the requests among the keys of one service, in their order. If a shard of 77075f8
   * returned internal spans, the runs among them are unknown, so all internal spans count.
   */
  static List<RedKey.Spans> select(Collection<RedKey.Spans> keys) {
    boolean hasRoles = keys.stream().noneMatch(RequestRule::mayIncludeRuns);
    boolean isCalled =
        keys.stream().anyMatch(key -> isIncoming(key) && key.work() != SpanWork.PROBE);
    return Stream.<Predicate<RedKey.Spans>>of(
            key -> isCalled && isIncoming(key),
            key -> hasRoles && key.role() == SpanRole.RUN,
            RequestRule::isIncoming,
            key -> SpanRole.isInternal(key.kind()))
        .map(rule -> keys.stream().filter(rule).toList())
        .filter(selected -> !selected.isEmpty())
        .findFirst()
        .orElseGet(() -> List.copyOf(keys));
  }

  /** The jobs whose runs cannot be counted from the given {@link RedKey.Spans} keys. */
  static Set<Bytes> jobsWithoutRoles(Collection<RedKey> keys) {
    List<RedKey.Spans> all = keys.stream().map(RedKey.Spans.class::cast).toList();
    Set<Bytes> jobs = new HashSet<>();
    all.stream().filter(RequestRule::mayIncludeRuns).forEach(key -> jobs.add(key.service()));
    all.stream().filter(RequestRule::isIncoming).forEach(key -> jobs.remove(key.service()));
    return jobs;
  }

  private static boolean isIncoming(RedKey.Spans key) {
    return key.kind() == SERVER || key.kind() == CONSUMER;
  }

  private static boolean mayIncludeRuns(RedKey.Spans key) {
    return key.role() == SpanRole.UNKNOWN && SpanRole.isInternal(key.kind());
  }
}
