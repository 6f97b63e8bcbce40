package io.heliograph.alerting.delivery;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Host names and networks from a setting. Never queries DNS. Immutable. */
record HostList(List<String> names, List<Network> networks) {

  private static final Pattern NAME = Pattern.compile("(\\*\\.)?([a-z0-9-]+\\.)*[a-z][a-z0-9-]*");
  private static final Pattern CIDR = Pattern.compile("([0-9a-f:.]+)(?:/(\\d{1,3}))?");

  /** {@code link-local} also has the IPv6 address of EC2's instance metadata service. */
  private static final Map<String, List<String>> KEYWORDS =
      Map.of(
          "loopback", List.of("127.0.0.0/8", "::1"),
          "link-local", List.of("169.254.0.0/16", "fe80::/10", "fd00:ec2::254"),
          "private",
              List.of(
                  "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"));

  /** The addresses whose first {@code bits} are those of {@code base}. */
  record Network(InetAddress base, int bits) {

    boolean contains(InetAddress address) {
      return address.getClass() == base.getClass() && prefix(address).equals(prefix(base));
    }

    private BigInteger prefix(InetAddress address) {
      return InetAddresses.toBigInteger(address).shiftRight(address.getAddress().length * 8 - bits);
    }
  }

  /**
   * @throws IllegalArgumentException if an entry is invalid
   */
  static HostList parse(List<String> entries) {
    List<String> names = new ArrayList<>();
    List<Network> networks = new ArrayList<>();
    for (String entry : entries) {
      String text = normalized(entry.strip());
      if (NAME.matcher(text).matches() && !KEYWORDS.containsKey(text)) {
        names.add(text);
      } else {
        KEYWORDS.getOrDefault(text, List.of(text)).forEach(each -> networks.add(network(each)));
      }
    }
    return new HostList(List.copyOf(names), List.copyOf(networks));
  }

  private static Network network(String text) {
    Matcher cidr = CIDR.matcher(text);
    if (cidr.matches() && InetAddresses.isInetAddress(cidr.group(1))) {
      InetAddress base = InetAddresses.forString(cidr.group(1));
      int bitsMax = base.getAddress().length * 8;
      int bits = cidr.group(2) == null ? bitsMax : Integer.parseInt(cidr.group(2));
      if (bits <= bitsMax) {
        return new Network(base, bits);
      }
    }
    throw new IllegalArgumentException(
        "'"
            + text
            + "' (expected: a host name, *.DOMAIN, an IP address, a CIDR range, loopback, link-local or private)");
  }

  private static String normalized(String host) {
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }

  boolean isEmpty() {
    return names.isEmpty() && networks.isEmpty();
  }

  boolean hasName(String host) {
    String name = normalized(host);
    return names.stream()
        .anyMatch(
            each -> each.startsWith("*") ? name.endsWith(each.substring(1)) : name.equals(each));
  }

  boolean hasAddress(InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }
}
