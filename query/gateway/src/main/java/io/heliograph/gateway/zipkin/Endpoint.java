package io.heliograph.gateway.zipkin;

import java.util.Locale;

/**
 * One side of a call. Unknown texts are empty, an unknown port is 0.
 *
 * @param spelledName of the service, in the case that it was sent in
 */
record Endpoint(String spelledName, String ipv4, String ipv6, int port) {

  /** As Zipkin has it: in lower case. */
  String serviceName() {
    return spelledName.toLowerCase(Locale.ROOT);
  }

  boolean isUnknown() {
    return spelledName.isEmpty() && ipv4.isEmpty() && ipv6.isEmpty() && port == 0;
  }
}
