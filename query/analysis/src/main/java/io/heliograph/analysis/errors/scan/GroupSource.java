package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;

/**
 * An error group in one version and environment of a service. An absent version or environment is
 * empty.
 *
 * @param service the plain name in a shard's result, and the name that users see in a merged one
 * @param name the plain name
 */
public record GroupSource(
    Fingerprint fingerprint,
    String service,
    String version,
    String environment,
    String namespace,
    String name) {

  public ServiceId serviceId() {
    return new ServiceId(namespace, name);
  }

  GroupSource named(ServiceNames names) {
    return new GroupSource(
        fingerprint, names.nameOf(serviceId()), version, environment, namespace, name);
  }

  public String groupId() {
    return fingerprint.id();
  }

  /**
   * Whether both have the same group and resource. Their fingerprints may differ otherwise, and a
   * source from a frozen rollup can lack its namespace.
   */
  boolean isSameAs(GroupSource other) {
    return groupId().equals(other.groupId())
        && name.equals(other.name)
        && (other.namespace.isEmpty() || namespace.equals(other.namespace))
        && version.equals(other.version)
        && environment.equals(other.environment);
  }
}
