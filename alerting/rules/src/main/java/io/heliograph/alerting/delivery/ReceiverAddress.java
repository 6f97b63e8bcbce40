package io.heliograph.alerting.delivery;

import java.net.URI;
import java.util.function.UnaryOperator;

/**
 * An address that is told of alerts. It may name secrets, whose values are looked up for each
 * request, so that a new one counts at once. Immutable.
 */
public record ReceiverAddress(String text, Protocol protocol, UnaryOperator<String> secrets) {

  private static final String SECRET = "${";

  /** The protocol of an address. */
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
   * An address of HTTP as it is configured.
   *
   * @param secrets puts values where secrets are named; may throw an {@link IllegalStateException}
   *     that tells people why it can't
   * @throws IllegalArgumentException if there are no secrets in it and it is no address. The text
   *     is not repeated: it may hold a password
   */
  public static ReceiverAddress of(String text, UnaryOperator<String> secrets) {
    return of(text, Protocol.HTTP, secrets);
  }

  /** The same of any protocol. */
  public static ReceiverAddress of(String text, Protocol protocol, UnaryOperator<String> secrets) {
    ReceiverAddress address = new ReceiverAddress(text.replaceFirst("/+$", ""), protocol, secrets);
    if (!text.contains(SECRET)) {
      var _ = address.parse(address.text);
    }
    return address;
  }

  private URI parse(String whole) {
    try {
      URI address = URI.create(whole);
      if (String.valueOf(address.getScheme()).matches(protocol.schemes)
          && address.getHost() != null
          && (protocol == Protocol.HTTP || address.getUserInfo() == null)) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      // Its message has the text.
    }
    throw new IllegalArgumentException("no address (expected: such as " + protocol.example + ")");
  }

  /** The same with a path, unless it ends with that. */
  ReceiverAddress at(String path) {
    String address = withoutParameters().replaceFirst("/+$", "");
    String parameters = text.substring(withoutParameters().length());
    return new ReceiverAddress(
        (address.endsWith(path) ? address : address + path) + parameters, protocol, secrets);
  }

  /** {@link #at} for people: stars stand for the path that is configured, which may be a token. */
  String shownAt(String path) {
    boolean hasNoOther = withoutUser(at(path).withoutParameters()).equals(this + path);
    return this + (hasNoOther ? "" : "/***") + path;
  }

  private String withoutParameters() {
    return text.replaceFirst("(?s)[?#].*", "");
  }

  /**
   * Where a request goes now.
   *
   * @throws IllegalStateException if a secret can't be read
   * @throws IllegalArgumentException if it makes no address
   */
  URI resolve() {
    return parse(secrets.apply(text).strip());
  }

  /** The whole address with the names of secrets, without a user and a password. */
  String withoutUser() {
    return withoutUser(text);
  }

  static String withoutUser(String address) {
    return address.replaceFirst("^([^/]*//)[^/?#]*@", "$1");
  }

  /** The address without what may be secret: passwords, paths and parameters. */
  @Override
  public String toString() {
    return withoutUser().replaceFirst("(?s)^((?:[^/?#]*//)?[^/?#]*).*", "$1");
  }
}
