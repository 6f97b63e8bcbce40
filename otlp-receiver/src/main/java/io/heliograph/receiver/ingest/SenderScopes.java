package io.heliograph.receiver.ingest;

import com.google.common.base.Ascii;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Restricts the requests of a team's token to that team's services. */
public final class SenderScopes {
  private static final int NAME_LENGTH_MAX = 80;

  private SenderScopes() {}

  /**
   * The scope that the gate passed on in {@link ServiceScope#HEADER}. A malformed one has no
   * services.
   */
  public static ServiceScope ofHeader(@Nullable String value) {
    try {
      return value == null ? ServiceScope.ALL : ServiceScope.decode(value);
    } catch (IllegalArgumentException e) {
      return ServiceScope.of(List.of(), List.of());
    }
  }

  /**
   * Removes the resources outside the sender's scope from the request's buffer, so that they never
   * reach the log.
   *
   * @throws MalformedOtlpException if the bytes are not protobuf
   */
  static DroppedItems enforce(IngestRequest request) {
    if (request.services().isAll()) {
      return DroppedItems.NOTHING;
    }
    RequestBuffer buffer = request.buffer();
    byte[] bytes = buffer.bytes();
    int kept = 0;
    long rejected = 0;
    Optional<String> first = Optional.empty();
    ResourceView resource = new ResourceView();
    WireCursor fields = new WireCursor().reset(bytes, 0, buffer.length());
    for (int start = 0; fields.nextField(); start = fields.end()) {
      int length = fields.end() - start;
      Optional<String> foreign =
          fields.tag() == OtlpTag.Request.RESOURCE
              ? foreignName(attributes(fields, resource), request.services())
                  .or(() -> spanMetrics(request.signal(), fields))
              : Optional.empty();
      if (foreign.isEmpty()) {
        System.arraycopy(bytes, start, bytes, kept, length);
        kept += length;
      } else {
        rejected += RequestCheck.countItems(request.signal(), bytes, start, length);
        first = first.or(() -> foreign);
      }
    }
    var _ = buffer.replace(kept, buffer.length() - kept, bytes, 0);
    return rejected == 0
        ? DroppedItems.NOTHING
        : report(rejected, first.orElseThrow(), request.services());
  }

  private static Optional<String> spanMetrics(Signal signal, WireCursor resourceItems) {
    return signal == Signal.METRICS && SentSpanMetrics.areIn(resourceItems)
        ? Optional.of("a resource with span metrics, which need a token of the whole tenant")
        : Optional.empty();
  }

  private static AttributesView attributes(WireCursor resourceItems, ResourceView resource) {
    Slice message = new Slice();
    WireCursor fields =
        new WireCursor()
            .reset(resourceItems.array(), resourceItems.offset(), resourceItems.length());
    while (fields.nextField()) {
      if (fields.tag() == OtlpTag.ResourceItems.RESOURCE) {
        message.merge(fields);
      }
    }
    return resource.wrap(message, new Slice()).attributes();
  }

  /**
   * The name that puts a resource outside the scope. Of a repeated key, every value must be inside.
   */
  private static Optional<String> foreignName(AttributesView attributes, ServiceScope scope) {
    List<String> names = values(attributes, ServiceScope.SERVICE_NAME);
    List<String> namespaces = values(attributes, ServiceId.NAMESPACE);
    for (String name : names.isEmpty() ? List.of("") : names) {
      boolean isInAnyNamespace = scope.contains(new ServiceId("", name));
      // Testing every pair of repeated keys would take quadratic time.
      if (!isInAnyNamespace
          && (namespaces.size() != 1
              || !scope.contains(new ServiceId(namespaces.getFirst(), name)))) {
        return Optional.of(
            names.isEmpty()
                ? "a resource without service.name"
                : "service.name="
                    + name
                    + (namespaces.isEmpty() || !scope.selectsNamespaces()
                        ? ""
                        : " in " + namespaces.getFirst()));
      }
    }
    return values(attributes, ServiceScope.TEAM_ATTRIBUTE).stream()
        .filter(team -> !scope.hasSeriesOwner(team))
        .findFirst()
        .map(team -> ServiceScope.TEAM_ATTRIBUTE + "=" + team);
  }

  /** The values of a key, with an empty text for one that is no string. */
  private static List<String> values(AttributesView attributes, String key) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      if (attribute.key().utf8().equals(key)) {
        values.add(
            attribute.value().type() == AnyValueType.STRING
                ? attribute.value().content().utf8()
                : "");
      }
    }
    return values;
  }

  private static DroppedItems report(long items, String first, ServiceScope scope) {
    String message =
        "rejected %d outside the services of the team %s"
            .formatted(items, String.join(", ", scope.teams()));
    String quoted = Ascii.truncate(first.replaceAll("[^ -~]", "?"), NAME_LENGTH_MAX, "...");
    String remedy = " (add the service to the team, or use another token)";
    return new DroppedItems(items, message + ", first " + quoted + remedy, message + remedy);
  }
}
