package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition.Kind;
import java.util.Optional;

/** A Kubernetes node over time. Immutable. */
public final class NodeStatus {
  private final ObjectStatus status;

  NodeStatus(ObjectStatus status) {
    this.status = status;
  }

  public ObjectKey key() {
    return status.key;
  }

  public Condition condition(long time) {
    return status.ifStale(time).or(() -> fault(time)).orElse(Condition.READY);
  }

  Optional<Condition> fault(long time) {
    History ready = status.of(StatusField.READY);
    return ready.value(time) <= 0
        ? Optional.of(
            new Condition(Kind.KIND_NODE_NOT_READY, "", ready.since(time, run -> run.value() <= 0)))
        : Optional.empty();
  }
}
