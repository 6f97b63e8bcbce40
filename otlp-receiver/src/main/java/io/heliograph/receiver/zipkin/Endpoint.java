package io.heliograph.receiver.zipkin;

import io.heliograph.wire.Slice;

/**
 * Where a span was recorded, or the other side of its connection. Strings are empty and the port is
 * 0 if they are not known. Mutable and reused. Confined to one thread.
 */
final class Endpoint {

  final Slice serviceName = new Slice();
  final Slice ipv4 = new Slice();
  final Slice ipv6 = new Slice();
  long port;

  void clear() {
    serviceName.clear();
    ipv4.clear();
    ipv6.clear();
    port = 0;
  }

  long textBytes() {
    return (long) serviceName.length() + ipv4.length() + ipv6.length();
  }

  void copy(Endpoint other) {
    serviceName.wrap(other.serviceName);
    ipv4.wrap(other.ipv4);
    ipv6.wrap(other.ipv6);
    port = other.port;
  }
}
