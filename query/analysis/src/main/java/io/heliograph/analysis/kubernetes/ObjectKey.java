package io.heliograph.analysis.kubernetes;

import java.util.Comparator;

/**
 * Identifies a Kubernetes object.
 *
 * @param kind as Kubernetes writes it, such as "ReplicaSet"
 * @param cluster empty if unknown
 * @param namespace empty for a node, or if unknown
 */
public record ObjectKey(String kind, String cluster, String namespace, String name) {
  static final String NODE = "Node";
  static final String POD = "Pod";
  static final String DEPLOYMENT = "Deployment";
  static final String REPLICA_SET = "ReplicaSet";
  static final String STATEFUL_SET = "StatefulSet";
  static final String DAEMON_SET = "DaemonSet";

  static final Comparator<ObjectKey> ORDER =
      Comparator.comparing(ObjectKey::name)
          .thenComparing(ObjectKey::namespace)
          .thenComparing(ObjectKey::cluster)
          .thenComparing(ObjectKey::kind);

  /** Another object in the same namespace. */
  ObjectKey sibling(String otherKind, String otherName) {
    return new ObjectKey(otherKind, cluster, namespace, otherName);
  }

  /** An unknown cluster or namespace matches any. */
  public boolean mayBeIn(String otherCluster, String otherNamespace) {
    return mayEqual(cluster, otherCluster) && mayEqual(namespace, otherNamespace);
  }

  private static boolean mayEqual(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }
}
