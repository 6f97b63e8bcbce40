package io.heliograph.server.access;

import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Warnings about ports that other machines can reach. */
final class PortWarnings {

  private PortWarnings() {}

  /**
   * The query port's warning is the most severe and comes first, because the UI shows the first.
   */
  static List<String> of(Settings settings, ServerTls tls) {
    boolean authenticates = settings.enabled(ConfigKey.AUTH_ENABLED);
    List<String> warnings = new ArrayList<>();
    for (Port port : List.of(Port.values()).reversed()) {
      InetSocketAddress address = settings.address(port.address());
      boolean isOpen = port == Port.QUERY || Role.of(settings) != Role.SHARD;
      if (!isOpen || address.getAddress().isLoopbackAddress()) {
        continue;
      }
      if (!authenticates && !tls.requestsClientCertificate(port)) {
        String detail =
            port == Port.QUERY ? "read, change and delete everything" : "send to any tenant";
        warnings.add(
            "The port %s is open without authentication: anyone who can reach it can %s. Set auth.enabled."
                .formatted(port, detail));
      } else if (!tls.isEncrypted(port)) {
        warnings.add(
            "The port %s accepts tokens without TLS: anyone who sees its traffic can read them. Set tls.certificate-file."
                .formatted(port));
      }
    }
    return warnings;
  }
}
