package io.heliograph.analysis.cause.sample;

/**
 * The process that sent a span. Attributes that it did not send are empty.
 *
 * @param id its {@code service.instance.id}
 */
public record Instance(String service, String id, String pod, String host, String version) {

  public static final String ID_KEY = "service.instance.id";
  public static final String POD_KEY = "k8s.pod.name";
  public static final String HOST_KEY = "host.name";
  public static final String VERSION_KEY = "service.version";

  /** The name by which users know the instance; empty if it has none. */
  public String name() {
    return !pod.isEmpty() ? pod : !host.isEmpty() ? host : id;
  }
}
