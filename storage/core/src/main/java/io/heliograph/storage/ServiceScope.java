package io.heliograph.storage;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.List;

/**
 * The services of a tenant whose data a caller may read. Immutable.
 *
 * @param isAll whether the caller is unrestricted
 * @param teams the teams that the scope comes from, sorted
 * @param patterns service names in which {@code *} matches any text, sorted
 */
public record ServiceScope(boolean isAll, List<String> teams, List<String> patterns) {
  public static final ServiceScope ALL = new ServiceScope(true, List.of(), List.of());

  /** The metadata key under which the gate passes on an {@linkplain #encode encoded} scope. */
  public static final String HEADER = "x-heliograph-scope";

  /** The service of data whose resource has no {@code service.name} string. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  /** The resource attribute that makes the series of a team's rules visible to that team. */
  public static final String TEAM_ATTRIBUTE = "heliograph.team";

  /** The resource attribute that decides whether data is in a scope. */
  public static final String SERVICE_NAME = "service.name";

  private static final byte[] SERVICE_NAME_UTF8 = SERVICE_NAME.getBytes(UTF_8);

  public ServiceScope {
    teams = teams.stream().distinct().sorted().toList();
    patterns = patterns.stream().distinct().sorted().toList();
  }

  /** A restricted scope. Without patterns, it contains no service. */
  public static ServiceScope of(Collection<String> teams, Collection<String> patterns) {
    return new ServiceScope(false, List.copyOf(teams), List.copyOf(patterns));
  }

  /** Whether a service is in the scope. An empty name stands for {@link #UNKNOWN_SERVICE}. */
  public boolean contains(String service) {
    for (String pattern : patterns) {
      if (matches(pattern, service.isEmpty() ? UNKNOWN_SERVICE : service)) {
        return true;
      }
    }
    return isAll;
  }

  /** Whether the service of an encoded OTLP Resource is in the scope. */
  public boolean containsResource(byte[] resource) {
    return isAll
        || containsResource(
            new AttributesView().wrapValues(new Slice().wrap(resource, 0, resource.length)));
  }

  /**
   * Whether the service of a resource is in the scope. Its first {@code service.name} string
   * counts.
   */
  public boolean containsResource(AttributesView attributes) {
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      if (attribute.key().contentEquals(SERVICE_NAME_UTF8)
          && attribute.value().type() == AnyValueType.STRING) {
        return contains(attribute.value().content().utf8());
      }
    }
    return contains(UNKNOWN_SERVICE);
  }

  private static boolean matches(String pattern, String name) {
    int star = pattern.indexOf('*');
    if (star < 0 || !name.regionMatches(0, pattern, 0, star)) {
      return pattern.equals(name);
    }
    int matched = star;
    int last = pattern.lastIndexOf('*');
    while (star < last) {
      String literal = pattern.substring(star + 1, pattern.indexOf('*', star + 1));
      int found = name.indexOf(literal, matched);
      if (found < 0) {
        return false;
      }
      matched = found + literal.length();
      star += literal.length() + 1;
    }
    String suffix = pattern.substring(last + 1);
    return name.length() - matched >= suffix.length() && name.endsWith(suffix);
  }

  /** The scope as ASCII text without spaces; empty for {@link #ALL}. */
  public String encode() {
    return isAll ? "" : encode(teams) + ";" + encode(patterns);
  }

  private static String encode(List<String> names) {
    return names.stream().map(name -> URLEncoder.encode(name, UTF_8)).collect(joining(","));
  }

  /**
   * Reverses {@link #encode}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static ServiceScope decode(String text) {
    if (text.isEmpty()) {
      return ALL;
    }
    List<String> lists = Splitter.on(';').splitToList(text);
    checkArgument(lists.size() == 2, "malformed scope (expected: TEAM,...;SERVICE,...)");
    return of(decodeNames(lists.getFirst()), decodeNames(lists.getLast()));
  }

  private static List<String> decodeNames(String list) {
    return Splitter.on(',')
        .omitEmptyStrings()
        .splitToStream(list)
        .map(name -> URLDecoder.decode(name, UTF_8))
        .toList();
  }
}
