package io.heliograph.base.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The identity of a service, as OpenTelemetry defines it. {@link ServiceNames} turns it into the
 * name that users see.
 *
 * @param namespace empty if the service has none
 */
public record ServiceId(String namespace, String name) {

  /** The resource attribute that has the namespace. */
  public static final String NAMESPACE = "service.namespace";

  private static final byte[] NAMESPACE_KEY = NAMESPACE.getBytes(UTF_8);
  private static final byte[] NAME_KEY = ServiceScope.SERVICE_NAME.getBytes(UTF_8);

  public ServiceId {
    name = name.isEmpty() ? ServiceScope.UNKNOWN_SERVICE : name;
  }

  /** The service of a resource. The first string of each attribute counts. */
  public static ServiceId of(AttributesView resource) {
    return new ServiceId(text(resource, NAMESPACE_KEY), text(resource, NAME_KEY));
  }

  private static String text(AttributesView attributes, byte[] key) {
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      if (attribute.key().contentEquals(key) && attribute.value().type() == AnyValueType.STRING) {
        return attribute.value().content().utf8();
      }
    }
    return "";
  }

  /** The services whose {@link #qualified} name is this text. Both parts can contain slashes. */
  public static List<ServiceId> ofQualified(String text) {
    return IntStream.range(0, text.length() - 1)
        .filter(at -> text.charAt(at) == '/')
        .mapToObj(at -> new ServiceId(text.substring(0, at), text.substring(at + 1)))
        .toList();
  }

  /** Such as {@code shop/api}, or {@code /api} without a namespace. */
  public String qualified() {
    return namespace + "/" + name;
  }

  /** Whether the text of a request selects this service. A plain name selects all namespaces. */
  public boolean isSelectedBy(String text) {
    return text.equals(name) || text.equals(qualified());
  }
}
