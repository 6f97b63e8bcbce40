package io.heliograph.access;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import com.linecorp.armeria.common.util.InetAddressPredicates;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reverse proxies that may name a request's client in X-Forwarded-For. Immutable. */
public final class TrustedProxies {

  /** The header, to which each proxy appends the address of its own peer. */
  public static final String HEADER = "x-forwarded-for";

  /** The client is always the peer of the connection. */
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  /** Some load balancers append the client's port. */
  private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([\\d.]+):\\d+");

  private final List<Predicate<InetAddress>> ranges;

  private TrustedProxies(List<Predicate<InetAddress>> ranges) {
    this.ranges = ranges;
  }

  /**
   * @param entries IP addresses and CIDR ranges
   * @throws IllegalArgumentException if an entry is neither
   */
  public static TrustedProxies of(List<String> entries) {
    return new TrustedProxies(entries.stream().map(TrustedProxies::range).toList());
  }

  private static Predicate<InetAddress> range(String entry) {
    String[] parts = entry.strip().split("/", 2);
    try {
      InetAddress address = InetAddresses.forString(parts[0]);
      int bits = parts.length == 1 ? 8 * address.getAddress().length : Integer.parseInt(parts[1]);
      return InetAddressPredicates.ofCidr(address, bits);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + entry + "' (expected: an IP address, or a range such as 10.0.0.0/8)", e);
    }
  }

  /** The IP address of an HTTP request's client. */
  public String clientOf(ServiceRequestContext request) {
    return clientOf(
        request.remoteAddress().getAddress(), request.request().headers().getAll(HEADER));
  }

  /**
   * The nearest hop that is not a trusted proxy. Entries further left may be forged by the client.
   *
   * @param peer the remote address of the connection
   * @param forwardedFor all lines of the header, in order
   */
  public String clientOf(InetAddress peer, Iterable<String> forwardedFor) {
    InetAddress client = peer;
    String hops = String.join(",", forwardedFor);
    for (String hop : Splitter.on(',').trimResults().splitToList(hops).reversed()) {
      Optional<InetAddress> previous = isTrusted(client) ? parse(hop) : Optional.empty();
      if (previous.isEmpty()) {
        break;
      }
      client = previous.get();
    }
    return client.getHostAddress();
  }

  private boolean isTrusted(InetAddress address) {
    return ranges.stream().anyMatch(range -> range.test(address));
  }

  private static Optional<InetAddress> parse(String hop) {
    Matcher parts = WITH_PORT.matcher(hop);
    String address = parts.matches() ? parts.group(parts.group(1) == null ? 2 : 1) : hop;
    try {
      return Optional.of(InetAddresses.forString(address));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
