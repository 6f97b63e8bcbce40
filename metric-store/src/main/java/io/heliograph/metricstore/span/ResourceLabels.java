package io.heliograph.metricstore.span;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.List;

/** Reads the labels of span metrics from a resource's attributes. */
final class ResourceLabels {

  private static final byte[] SERVICE_NAME = "service.name".getBytes(UTF_8);
  private static final byte[] NAMESPACE = ServiceId.NAMESPACE.getBytes(UTF_8);
  private static final byte[] SERVICE_VERSION = "service.version".getBytes(UTF_8);
  private static final List<byte[]> ENVIRONMENT = utf8(EnvironmentKeys.ALL);

  private static final List<byte[]> INSTANCE =
      utf8(List.of("service.instance.id", "k8s.pod.name", "host.name"));

  /** The service name for a resource that has none. */
  private static final Bytes UNKNOWN_SERVICE = Bytes.utf8("unknown_service");

  private ResourceLabels() {}

  private static List<byte[]> utf8(List<String> keys) {
    return keys.stream().map(key -> key.getBytes(UTF_8)).toList();
  }

  /** See {@link StepKey#service(Bytes, Slice)}. */
  static Bytes service(AttributesView attributes) {
    Slice name = text(attributes, SERVICE_NAME);
    return StepKey.service(
        name.isEmpty() ? UNKNOWN_SERVICE : StepKey.kept(name), text(attributes, NAMESPACE));
  }

  static Bytes environment(AttributesView attributes) {
    Slice name = firstText(attributes, ENVIRONMENT);
    return name.isEmpty() ? Bytes.EMPTY : StepKey.kept(name);
  }

  static Slice version(AttributesView attributes) {
    return text(attributes, SERVICE_VERSION);
  }

  static Slice instance(AttributesView attributes) {
    return firstText(attributes, INSTANCE);
  }

  private static Slice firstText(AttributesView attributes, List<byte[]> keys) {
    for (byte[] key : keys) {
      Slice value = text(attributes, key);
      if (!value.isEmpty()) {
        return value;
      }
    }
    return new Slice();
  }

  /**
   * The value of a string attribute, valid until the view is used again; empty if there is none.
   */
  static Slice text(AttributesView attributes, byte[] key) {
    return attributes.string(key).orElseGet(Slice::new);
  }
}
