package io.heliograph.alertingruntime.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.api.v1.AlertOAuth2;
import io.heliograph.api.v1.AlertReceiver;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fields of a receiver that name secrets or decide where they are sent. Immutable.
 *
 * @param url the URL, with its references to secrets not expanded
 * @param credentials the other fields that may have references
 * @param tokenEndpoint the URL and the scope of OAuth token requests; empty without OAuth
 */
record SecretUse(String url, List<String> credentials, String tokenEndpoint) {

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([^}]*)}");

  static SecretUse of(AlertReceiver receiver) {
    AlertOAuth2 oauth2 = receiver.getEmail().getOauth2();
    return new SecretUse(
        receiver.getUrl().isEmpty() ? Destination.PagerDuty.DEFAULT_URL : receiver.getUrl().strip(),
        List.of(
            receiver.getRoutingKey(), receiver.getEmail().getPassword(), oauth2.getClientSecret()),
        (oauth2.getTokenUrl() + " " + oauth2.getScope()).strip());
  }

  /** The use of secrets by an address in the server's settings. */
  static SecretUse ofUrl(String url) {
    return new SecretUse(url.strip(), List.of(), "");
  }

  static String reference(String name) {
    return "${secret:" + name + "}";
  }

  /** Replaces the references in a string with the values for their names. */
  static String expand(String text, UnaryOperator<String> values) {
    return REFERENCE
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(values.apply(match.group(1))));
  }

  /** The names of all secrets that the receiver refers to. */
  SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>();
    REFERENCE.matcher(url).results().forEach(match -> names.add(match.group(1)));
    credentials.forEach(
        field -> REFERENCE.matcher(field).results().forEach(match -> names.add(match.group(1))));
    return names;
  }

  /** Whether a secret is the whole URL, and therefore determines its own destination. */
  boolean isWholeUrl(String name) {
    return url.equals(reference(name))
        && credentials.stream().noneMatch(field -> field.contains(url));
  }

  /**
   * Whether a secret that is a URL is used other than as the start of the URL, before a path or a
   * query.
   */
  boolean changesDestination(String name, UnaryOperator<String> values) {
    Optional<String> secretOrigin = origin(values.apply(name));
    String rest = url.startsWith(reference(name)) ? url.substring(reference(name).length()) : "";
    return secretOrigin.isPresent()
        && !(url.startsWith(reference(name)) && rest.matches("(?s)([/?].*)?"));
  }

  /**
   * Identifies where the secrets go; empty if the expanded URL is invalid. It covers the expanded
   * origin, because the value of one secret can redirect the others.
   *
   * @param values returns the value of a secret, given its name
   */
  Optional<String> target(UnaryOperator<String> values) {
    return origin(expand(url, values))
        .map(origin -> String.join("\n", origin, url.replaceFirst("/+$", ""), tokenEndpoint))
        .map(text -> Hashing.sha256().hashString(text, UTF_8).toString());
  }

  private static Optional<String> origin(String url) {
    try {
      URI uri = new URI(url.strip());
      return Optional.ofNullable(uri.getHost())
          .map(host -> uri.getScheme() + "://" + host + ":" + uri.getPort());
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }
}
