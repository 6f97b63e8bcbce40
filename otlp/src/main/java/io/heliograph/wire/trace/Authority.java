package io.heliograph.wire.trace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.stream.Stream;

/** The host and port of an address or URL. Reusable; confined to one thread. */
public final class Authority {

  private static final int PORT_MAX = 65_535;
  private static final byte[] LOOPBACK_PREFIX = "127.".getBytes(US_ASCII);

  private static final byte[][] LOCAL_HOSTS =
      Stream.of("localhost", "::1", "0.0.0.0", "host.docker.internal")
          .map(host -> host.getBytes(US_ASCII))
          .toArray(byte[][]::new);

  private final Slice host = new Slice();
  private int port;

  /** Parses {@code host}, {@code host:port}, an IPv6 address or {@code [address]:port}. */
  public Authority ofAddress(Slice address) {
    return parse(address.array(), address.offset(), address.end());
  }

  /** Parses an absolute URL, dropping its credentials. The host of any other string is empty. */
  Authority ofUrl(Slice url) {
    byte[] text = url.array();
    int slash = indexOf(text, '/', url.offset(), url.end());
    boolean isAbsolute =
        slash > url.offset()
            && slash + 1 < url.end()
            && text[slash - 1] == ':'
            && text[slash + 1] == '/';
    int from = isAbsolute ? slash + 2 : url.end();
    int end = from;
    for (; end < url.end() && text[end] != '/' && text[end] != '?' && text[end] != '#'; end++) {
      from = text[end] == '@' ? end + 1 : from;
    }
    return parse(text, from, end);
  }

  private Authority parse(byte[] text, int from, int end) {
    int close = from < end && text[from] == '[' ? indexOf(text, ']', from, end) : end;
    if (close < end) {
      host.wrap(text, from + 1, close - from - 1);
      port = close + 1 < end && text[close + 1] == ':' ? port(text, close + 2, end) : 0;
    } else {
      int colon = indexOf(text, ':', from, end);
      port = colon < end ? port(text, colon + 1, end) : 0;
      host.wrap(text, from, (port > 0 ? colon : end) - from);
    }
    return this;
  }

  /** Parses a decimal port; 0 if the text is not one. */
  static int port(byte[] text, int from, int end) {
    int port = 0;
    for (int at = from; at < end; at++) {
      port = 10 * port + (text[at] - '0');
      if (text[at] < '0' || text[at] > '9' || port > PORT_MAX) {
        return 0;
      }
    }
    return port;
  }

  static boolean isPort(long number) {
    return number > 0 && number <= PORT_MAX;
  }

  private static int indexOf(byte[] text, char wanted, int from, int end) {
    int at = from;
    while (at < end && text[at] != wanted) {
      at++;
    }
    return at;
  }

  /** The host, without the brackets of an IPv6 address. */
  public Slice host() {
    return host;
  }

  /** The port; 0 if there is none. */
  public int port() {
    return port;
  }

  boolean isIpv6() {
    return indexOf(host.array(), ':', host.offset(), host.end()) < host.end();
  }

  /** Whether the host is the caller's own machine, where only the port identifies a peer. */
  boolean isLocal() {
    for (byte[] local : LOCAL_HOSTS) {
      if (host.contentEquals(local)) {
        return true;
      }
    }
    int end = Math.min(host.end(), host.offset() + LOOPBACK_PREFIX.length);
    return Arrays.equals(
        host.array(), host.offset(), end, LOOPBACK_PREFIX, 0, LOOPBACK_PREFIX.length);
  }
}
