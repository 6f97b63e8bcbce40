package io.heliograph.analysis.cause.sample;

import io.heliograph.analysis.kubernetes.PodNames;
import io.heliograph.base.location.Location;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import java.util.Collection;
import java.util.List;

/**
 * The process that sent a span. Attributes that it did not send are empty.
 *
 * @param id its {@code service.instance.id}
 * @param namespace empty once its service has the name that users see
 */
public record Instance(
    String service,
    String id,
    String pod,
    String host,
    String version,
    String namespace,
    String environment,
    String region,
    String cluster,
    String zone,
    String node) {

  Instance named(ServiceNames names) {
    return new Instance(
        names.nameOf(new ServiceId(namespace, service)),
        id,
        pod,
        host,
        version,
        "",
        environment,
        region,
        cluster,
        zone,
        node);
  }

  public List<Location> locations() {
    return Location.allOf(this::in);
  }

  /** The name of its location of a kind; empty if it has sent none. */
  public String in(Location.Kind kind) {
    return switch (kind) {
      case HOST -> host;
      case VERSION -> version;
      case REGION -> region;
      case CLUSTER -> cluster;
      case ZONE -> zone;
      case NODE -> node;
    };
  }

  public static final String ID_KEY = "service.instance.id";
  public static final String POD_KEY = "k8s.pod.name";
  public static final String HOST_KEY = "host.name";
  public static final String VERSION_KEY = "service.version";

  /** Empty unless it runs in a pod of a Deployment. */
  public String replicaSet() {
    return PodNames.replicaSet(name());
  }

  /** Changes with each deploy, also with one of only a setting. */
  public List<String> revision() {
    return List.of(version, replicaSet());
  }

  /** The name by which users know the instance; empty if it has none. */
  public String name() {
    return !pod.isEmpty() ? pod : !host.isEmpty() ? host : id;
  }

  /** The name, or the ID if other instances have the same name, as they do on a shared host. */
  public String nameAmong(Collection<Instance> all) {
    boolean isAmbiguous =
        all.stream().anyMatch(other -> other.name().equals(name()) && !other.id.equals(id));
    return isAmbiguous && pod.isEmpty() && !id.isEmpty() ? id : name();
  }
}
