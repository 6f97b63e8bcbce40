package io.heliograph.alerting.delivery;

import java.net.URI;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The address of a notification target. It may reference secrets, which are looked up for each
 * request, so a new value takes effect immediately. Immutable.
 */
public record ReceiverAddress(
    String text, Protocol protocol, UnaryOperator<String> secrets, DestinationPolicy policy) {

  private static final String SECRET = "${";

  /** A scheme, a host and a port, each of which may be a reference to a secret. */
  private static final Pattern ORIGIN =
      Pattern.compile("(\\w+://)?(\\$\\{[^}]*}|[\\w.-]|\\[[\\w:.%]+])*+(:(\\d+|\\$\\{[^}]*}))?");

  public enum Protocol {
    HTTP("https?", "http://HOST:PORT"),
    SMTP("smtps?", "smtp://HOST:587");

    private final String schemes;
    private final String example;

    Protocol(String schemes, String example) {
      this.schemes = schemes;
      this.example = example;
    }
  }

  /**
   * Creates an HTTP address from its configured form.
   *
   * @param secrets expands secret references; may throw an {@link IllegalStateException} with the
   *     reason
   * @throws IllegalArgumentException if the address is invalid and references no secrets. The
   *     message omits the address, which may contain a password
   */
  public static ReceiverAddress of(String text, UnaryOperator<String> secrets) {
    return of(text, Protocol.HTTP, secrets);
  }

  /** Creates an address with the given protocol. */
  public static ReceiverAddress of(String text, Protocol protocol, UnaryOperator<String> secrets) {
    ReceiverAddress address = new ReceiverAddress(text, protocol, secrets, DestinationPolicy.ANY);
    if (!text.contains(SECRET)) {
      var _ = address.parse(address.text);
    }
    return address;
  }

  /** The same address, to be used only if a policy allows its host. */
  public ReceiverAddress restrictedBy(DestinationPolicy restriction) {
    return new ReceiverAddress(text, protocol, secrets, restriction);
  }

  private URI parse(String expandedUrl) {
    try {
      URI address = URI.create(expandedUrl);
      if (String.valueOf(address.getScheme()).matches(protocol.schemes)
          && address.getHost() != null
          && address.getPort() <= 0xffff
          && (protocol == Protocol.HTTP || address.getUserInfo() == null)) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      // The exception's message contains the address, which may be secret.
    }
    throw new IllegalArgumentException(
        "invalid address (expected: a URL such as " + protocol.example + ")");
  }

  /** Appends a path to a URL, except for the leading segments that the URL already ends with. */
  static String withPath(String url, String path) {
    String base = withoutParameters(url).replaceFirst("/+$", "");
    String ownPath = base.replaceFirst("^[^/]*//[^/]*", "");
    int overlap = path.length();
    while (!ownPath.endsWith(path.substring(0, overlap))) {
      overlap = path.lastIndexOf('/', overlap - 1);
    }
    // A single shared segment, such as /api, may be the prefix of a reverse proxy.
    boolean isPrefix = overlap < path.length() && path.lastIndexOf('/', overlap - 1) <= 0;
    return base
        + path.substring(isPrefix ? 0 : overlap)
        + url.substring(withoutParameters(url).length());
  }

  /** {@link #withPath} for display: stars replace the configured path, which may be a token. */
  String shownAt(String path) {
    boolean hasNoCustomPath =
        withoutUser(withoutParameters(withPath(text, path))).equals(this + path);
    return this + (hasNoCustomPath ? "" : "/***") + path;
  }

  private static String withoutParameters(String url) {
    return url.replaceFirst("(?s)[?#].*", "");
  }

  /**
   * Returns the URI with the current secret values.
   *
   * @throws IllegalStateException if a secret can't be read, or the policy rejects the host
   * @throws IllegalArgumentException if the resulting address is invalid
   */
  URI resolve() {
    URI target = parse(expanded());
    policy.check(target.getHost());
    return target;
  }

  /** The text with the current secret values. */
  String expanded() {
    return secrets.apply(text).strip();
  }

  /**
   * The address as it identifies receipts: with the names of secrets, without a user, a password
   * and trailing slashes.
   */
  String withoutUser() {
    return withoutUser(text.replaceFirst("/+$", ""));
  }

  static String withoutUser(String address) {
    return address.replaceFirst("^([^/]*//)[^/?#]*@", "$1");
  }

  /** The address without parts that may be secret: passwords, paths and parameters. */
  @Override
  public String toString() {
    String origin = withoutUser().replaceFirst("(?s)^((?:[^/?#]*//)?[^/?#]*).*", "$1");
    // An unescaped slash in a password ends the authority early.
    return ORIGIN.matcher(origin).matches() ? origin : "***";
  }
}
