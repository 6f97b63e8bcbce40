package io.heliograph.wire.zipkin;

import io.heliograph.wire.Convention;
import java.util.List;
import java.util.stream.Stream;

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
      Stream.of(
              Convention.keysOf(Convention.PEER_SERVICE, Convention.SERVER_ADDRESS),
              List.of("peer.hostname", "peer.address"),
              Convention.DB_NAMESPACE.keys())
          .flatMap(List::stream)
          .filter(key -> !key.equals(REMOTE_SERVICE))
          .toList();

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
