package io.heliograph.base.location;

import com.google.common.collect.ImmutableList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** A place, or a version, that pods of several services can share. */
public record Location(Kind kind, String name) implements Comparable<Location> {
  private static final Comparator<Location> ORDER =
      Comparator.comparing(Location::kind).thenComparing(Location::name);

  /** The kinds of location, the widest place first. Stored states depend on their order. */
  public enum Kind {
    REGION("cloud.region"),
    CLUSTER("k8s.cluster.name"),
    ZONE("cloud.availability_zone"),
    NODE("k8s.node.name"),
    HOST("host.name"),
    VERSION("service.version");

    public static final ImmutableList<Kind> ALL = ImmutableList.copyOf(values());

    private final String attribute;
    private final String label;

    Kind(String attribute) {
      this.attribute = attribute;
      this.label = attribute.replace('.', '_');
    }

    /** The resource attribute that has the location's name. */
    public String attribute() {
      return attribute;
    }

    /** The label of the span metrics that has the location's name. */
    public String label() {
      return label;
    }

    /** The noun for sentences, such as "zone". */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The locations of a pod, in order. In Kubernetes, a pod's host name is its own name or that of
   * its node, so a pod with a node has no host.
   *
   * @param names returns an empty string for a kind that the pod does not report
   */
  public static List<Location> allOf(Function<Kind, String> names) {
    return Kind.ALL.stream()
        .filter(kind -> kind != Kind.HOST || names.apply(Kind.NODE).isEmpty())
        .map(kind -> new Location(kind, names.apply(kind)))
        .filter(location -> !location.name.isEmpty())
        .toList();
  }

  @Override
  public int compareTo(Location other) {
    return ORDER.compare(this, other);
  }
}
