package io.heliograph.query.promql;

import io.heliograph.promql.series.Labels;
import io.heliograph.wire.metric.ReplicaLabels;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The external label in which the replicas of a Prometheus server differ. Queries hide it as they
 * hide a resource attribute, so that the replicas' series become one.
 */
final class ReplicaLabel {

  /** The Operator's shards differ only in this label too. Its first shard has no such suffix. */
  private static final Pattern OPERATOR_SHARD = Pattern.compile("(-shard-\\d++)-\\d++$");

  private ReplicaLabel() {}

  /**
   * The labels that a series from Prometheus shows.
   *
   * <p>Each target belongs to one shard, but every shard records the same rules from its own
   * targets. A series without an instance therefore keeps its shard's name: the replicas {@code
   * k8s-shard-1-0} and {@code k8s-shard-1-1} both become {@code k8s-shard-1}.
   */
  static Labels hide(Labels labels) {
    Labels shown = labels;
    for (String name : ReplicaLabels.NAMES) {
      String replica = labels.get(name);
      if (!replica.isEmpty()) {
        Matcher shard = OPERATOR_SHARD.matcher(replica);
        boolean isKept = labels.get("instance").isEmpty() && shard.find();
        shown = shown.with(name, isKept ? replica.substring(0, shard.end(1)) : "");
      }
    }
    return shown;
  }
}
