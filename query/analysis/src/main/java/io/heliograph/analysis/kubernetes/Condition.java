package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.api.v1.KubernetesCondition.Kind;

/**
 * The condition of a pod, workload or node.
 *
 * @param detail what the kind does not say; can be empty
 * @param since the start of an abnormal condition; otherwise 0
 */
public record Condition(Kind kind, String detail, long since) {
  public static final Condition UNKNOWN = normal(Kind.KIND_UNSPECIFIED, "");
  static final Condition READY = normal(Kind.KIND_READY, "");

  /** A kind's label, and the predicate of a sentence about one pod. */
  private record Words(String label, String predicate) {}

  static Condition normal(Kind kind, String detail) {
    return new Condition(kind, detail, 0);
  }

  public boolean isAbnormal() {
    return since != 0;
  }

  boolean isCrash() {
    return kind == Kind.KIND_CRASH_LOOP || kind == Kind.KIND_OOM_KILLED;
  }

  public KubernetesCondition toMessage() {
    return KubernetesCondition.newBuilder()
        .setKind(kind)
        .setLabel(words().label)
        .setReason(detail)
        .setAbnormal(isAbnormal())
        .setSinceUnixNano(since)
        .build();
  }

  /** Such as "2 of 3 pods are in a crash loop". */
  String ofPods(long count, long total, String noun) {
    String predicate = words().predicate;
    return (total == 1 ? "the only " + noun : "%d of %d %ss".formatted(count, total, noun))
        + " "
        + (count == 1
            ? predicate
            : predicate.replaceFirst("^is ", "are ").replaceFirst("^was ", "were "));
  }

  private Words words() {
    String details = detail.isEmpty() ? "" : " (" + detail + ")";
    return switch (kind) {
      case KIND_READY -> new Words("Ready", "is ready");
      case KIND_STARTING -> new Words("Starting", "is not ready yet");
      case KIND_COMPLETED -> new Words("Completed", "completed");
      case KIND_NODE_NOT_READY -> new Words("Node not ready", "is on a node that is not ready");
      case KIND_OOM_KILLED -> new Words("OOM killed", "was OOM-killed" + details);
      case KIND_CRASH_LOOP -> new Words("Crash loop", "is in a crash loop");
      case KIND_IMAGE_PULL_FAILED -> new Words("Image pull failed", "cannot pull an image");
      case KIND_UNSCHEDULABLE -> new Words("Unschedulable", "cannot be scheduled");
      case KIND_EVICTED -> new Words("Evicted", "was evicted");
      case KIND_FAILED -> new Words("Failed", "failed" + details);
      case KIND_PENDING -> new Words("Pending", "is pending" + details);
      case KIND_NOT_READY -> new Words("Not ready", "is not ready" + details);
      case KIND_THROTTLED -> new Words("Throttled", "is " + detail);
      case KIND_UNSPECIFIED, UNRECOGNIZED -> new Words("Unknown", "is in an unknown condition");
    };
  }
}
