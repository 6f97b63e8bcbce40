package io.heliograph.demo.fleet;

/** One instance of a service. A deploy replaces it with another. */
public record Pod(
    String name,
    Service service,
    Environment environment,
    String version,
    Node node,
    long startUnixNanos) {
  public String kubernetesNamespace() {
    return service.namespace() + (environment == Environment.STAGING ? "-staging" : "");
  }

  public String replicaSet() {
    return name.substring(0, name.lastIndexOf('-'));
  }

  /** The value of {@code service.instance.id}. */
  public String instanceId() {
    return kubernetesNamespace() + "." + name + ".app";
  }
}
