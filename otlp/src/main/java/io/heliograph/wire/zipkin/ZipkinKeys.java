package io.heliograph.wire.zipkin;

import java.util.List;

/** The attribute keys that store a Zipkin span's fields, for both ingestion and queries. */
public final class ZipkinKeys {

  /** The prefix for Zipkin-only fields, and for a field whose usual key is taken by a tag. */
  public static final String OWN = "zipkin.";

  public static final String DEBUG = OWN + "debug";
  public static final String SHARED = OWN + "shared";
  public static final String NO_TIMESTAMP = OWN + "timestamp_missing";

  /** The attribute of the resource that has the local endpoint's service name. */
  public static final String SERVICE = "service.name";

  /** The tags that become the scope's name and version. */
  public static final String SCOPE_NAME = "otel.scope.name";

  public static final String SCOPE_VERSION = "otel.scope.version";

  public static final Side LOCAL = Side.of("network.local.");
  public static final Side REMOTE = Side.of("network.peer.");
  public static final String REMOTE_SERVICE = "peer.service";

  /** Fallback keys for the called service, in the order of OpenTelemetry's Zipkin mapping. */
  public static final List<String> CALLED_SERVICE =
      List.of("server.address", "net.peer.name", "peer.hostname", "peer.address", "db.name");

  private ZipkinKeys() {}

  /**
   * The keys of an endpoint, apart from its service name.
   *
   * @param address the key of the IPv4 address, or of the IPv6 address if there is no other
   * @param ipv6 the key of the IPv6 address if there are both; always used with the prefix {@link
   *     #OWN}
   */
  public record Side(String address, String port, String ipv6) {

    private static Side of(String prefix) {
      return new Side(prefix + "address", prefix + "port", prefix + "ipv6");
    }
  }
}
