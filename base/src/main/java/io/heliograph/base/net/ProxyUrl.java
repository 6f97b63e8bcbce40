package io.heliograph.base.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.HostAndPort;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code HTTP_PROXY} or {@code HTTPS_PROXY}.
 *
 * @param address unresolved, so that each connection looks it up again
 */
record ProxyUrl(InetSocketAddress address, Optional<PasswordAuthentication> login) {

  /** {@link java.net.URI} rejects values that work elsewhere, such as {@code my_proxy:3128}. */
  private static final Pattern URL =
      Pattern.compile(
          "(?:(?i:http)://)?(?:(?<user>[^:/]*)(?::(?<password>[^/]*))?@)?"
              + "(?<address>(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d+)?)/?");

  /**
   * @throws IllegalArgumentException if the value is invalid. The message omits the value, because
   *     any part of it can be a password
   */
  static ProxyUrl parse(String variable, String value) {
    Matcher url = URL.matcher(value.strip());
    try {
      if (url.matches()) {
        HostAndPort address = HostAndPort.fromString(url.group("address")).withDefaultPort(80);
        char[] password =
            Optional.ofNullable(url.group("password"))
                .map(ProxyUrl::decode)
                .orElse("")
                .toCharArray();
        return new ProxyUrl(
            InetSocketAddress.createUnresolved(address.getHost(), address.getPort()),
            Optional.ofNullable(url.group("user"))
                .map(user -> new PasswordAuthentication(decode(user), password)));
      }
    } catch (IllegalArgumentException e) {
      // An invalid port or escape. The exception's message quotes it.
    }
    throw new IllegalArgumentException(
        variable
            + (value.matches("(?is)\\s*(https|socks\\w*)://.*")
                ? ": HTTPS and SOCKS proxies are not supported"
                : ": invalid proxy URL")
            + " (expected: http://[USER:PASSWORD@]HOST:PORT, with special characters percent-encoded)");
  }

  private static String decode(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
  }
}
