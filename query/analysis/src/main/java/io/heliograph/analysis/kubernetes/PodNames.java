package io.heliograph.analysis.kubernetes;

import com.google.common.collect.Lists;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives owners from the names that controllers generate. The Collector's cluster metrics do not
 * name a pod's owner.
 *
 * <pre>
 * Deployment cart      cart-7d9f8b6c5d-x2k4p, of the ReplicaSet cart-7d9f8b6c5d
 * StatefulSet ledger   ledger-0
 * DaemonSet agent      agent-x2k4p
 * CronJob export       export-29876540-x2k4p
 * </pre>
 */
public final class PodNames {
  /** Generated parts have no vowels, so {@code cart-migrate-x2k4p} is not a pod of cart. */
  private static final String GENERATED = "[bcdfghjklmnpqrstvwxz2456789]";

  private static final Pattern REPLICA_SET = Pattern.compile(".+-" + GENERATED + "{6,10}");
  private static final Pattern SCHEDULED_JOB = Pattern.compile(".+-[23]\\d{7}");
  private static final Pattern RANDOM = Pattern.compile(".+-" + GENERATED + "{5}");
  private static final Pattern ORDINAL = Pattern.compile(".+-\\d+");

  /** The API server truncates a longer prefix, and then appends five characters. */
  static final int PREFIX_LENGTH_MAX = 58;

  /** This many of the longest names fit in the 1,000 characters of a regular expression. */
  private static final int NAMES_PER_REGEX = 15;

  private PodNames() {}

  /** Empty unless the name is that of a ReplicaSet's pod. */
  public static String replicaSet(String pod) {
    return RANDOM.matcher(pod).matches() && isReplicaSet(parent(pod)) ? parent(pod) : "";
  }

  static boolean isReplicaSet(String name) {
    return REPLICA_SET.matcher(name).matches() && !SCHEDULED_JOB.matcher(name).matches();
  }

  /** The likely name of a pod's workload, or its start if the pod's name is truncated. */
  public static String workload(String pod) {
    String parent = parent(pod);
    if (isReplicaSet(parent) || SCHEDULED_JOB.matcher(parent).matches()) {
      return parent(parent);
    }
    return RANDOM.matcher(pod).matches() || ORDINAL.matcher(pod).matches() || mayBeTruncated(pod)
        ? parent
        : pod;
  }

  /** Whether an object generates a pod's name. */
  static boolean isOwner(ObjectKey owner, String pod) {
    boolean isParent =
        parent(pod).equals(owner.name())
            || (mayBeTruncated(pod) && owner.name().startsWith(prefix(pod)));
    return switch (owner.kind()) {
      case ObjectKey.STATEFUL_SET -> isParent && ORDINAL.matcher(pod).matches();
      case ObjectKey.REPLICA_SET, ObjectKey.DAEMON_SET -> isParent;
      case ObjectKey.DEPLOYMENT ->
          pod.startsWith(owner.name()) && parent(replicaSet(pod)).equals(owner.name());
      default -> workload(pod).equals(owner.name());
    };
  }

  private static boolean mayBeTruncated(String pod) {
    return pod.length() == PREFIX_LENGTH_MAX + 5;
  }

  /** The start of the names of a workload's pods. */
  public static String prefix(String workload) {
    return workload.substring(0, Math.min(workload.length(), PREFIX_LENGTH_MAX));
  }

  /** Matches the names of some workloads, and of the objects that they own. */
  static Filter filter(Field field, Collection<String> workloads) {
    Set<String> all = Set.copyOf(workloads);
    // The pattern for cart also matches cart-worker.
    List<String> needed =
        all.stream()
            .filter(name -> parent(name).isEmpty() || !all.contains(parent(name)))
            .sorted()
            .toList();
    return new Filter.Or(
        Lists.partition(needed, NAMES_PER_REGEX).stream()
            .<Filter>map(names -> new Filter.Regex(field, regex(names)))
            .toList());
  }

  private static String regex(List<String> workloads) {
    return workloads.stream()
        .map(name ->
            prefix(name).replaceAll("[^a-zA-Z0-9-]", ".")
                + (name.length() < PREFIX_LENGTH_MAX ? "(-.*)?" : ".*"))
        .collect(Collectors.joining("|"));
  }

  /** The name without its last part. */
  static String parent(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('-')));
  }
}
