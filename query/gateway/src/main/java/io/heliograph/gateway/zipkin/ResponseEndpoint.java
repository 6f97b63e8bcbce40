package io.heliograph.gateway.zipkin;

import java.util.Locale;

/**
 * One side of a call. Unknown strings are empty, and an unknown port is 0.
 *
 * @param spelledName the service name in its original case
 */
record ResponseEndpoint(String spelledName, String ipv4, String ipv6, int port) {

  /** The service name in lower case, as in Zipkin. */
  String serviceName() {
    return spelledName.toLowerCase(Locale.ROOT);
  }

  boolean isUnknown() {
    return spelledName.isEmpty() && ipv4.isEmpty() && ipv6.isEmpty() && port == 0;
  }
}
