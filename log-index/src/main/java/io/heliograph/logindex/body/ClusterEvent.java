package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.log.LogRecordView;
import java.util.Optional;

/**
 * A Kubernetes event in a log record. A missing field is empty. Immutable.
 *
 * <p>The Collector's {@code k8s_events} receiver sends the message as the body, and the rest as
 * attributes. {@code k8s_objects} sends the API's whole object as a map, with its keys in random
 * order. In watch mode it wraps that map: {@code {"type":"ADDED","object":{"kind":"Event",...}}}.
 *
 * @param reason such as {@code BackOff}
 * @param kind of the object that the event is about, such as {@code Pod}
 * @param namespace of that object
 * @param name of that object
 */
public record ClusterEvent(
    boolean isWarning, String reason, String message, String kind, String namespace, String name) {

  private static final byte[] OBJECT = "object".getBytes(UTF_8);
  private static final byte[] API_VERSION = "apiVersion".getBytes(UTF_8);
  private static final String WARNING = "Warning";
  private static final int WARN_SEVERITY = 13;

  /** The event in an encoded LogRecord with its encoded Resource, from either receiver. */
  public static Optional<ClusterEvent> of(byte[] logRecord, byte[] resource) {
    LogRecordView view = new LogRecordView().wrap(logRecord, 0, logRecord.length);
    AnyValueType type = view.bodyMessage().isPresent() ? view.body().type() : AnyValueType.EMPTY;
    if (type == AnyValueType.KVLIST) {
      return ofMap(view.body().kvlist());
    }
    String reason = string(view.attributes(), "k8s.event.reason");
    if (type != AnyValueType.STRING || reason.isEmpty()) {
      return Optional.empty();
    }
    Slice encoded = new Slice().wrap(resource, 0, resource.length);
    AttributesView subject = new ResourceView().wrap(encoded, new Slice()).attributes();
    return Optional.of(
        new ClusterEvent(
            view.severityText().utf8().equals(WARNING),
            reason,
            view.body().content().utf8(),
            string(subject, "k8s.object.kind"),
            string(view.attributes(), "k8s.namespace.name"),
            string(subject, "k8s.object.name")));
  }

  /** The event in a map body. Most maps are rejected by their keys, without an allocation. */
  public static Optional<ClusterEvent> ofMap(AttributesView body) {
    AttributesView event = body.size() == 2 ? map(body, OBJECT).orElse(body) : body;
    if (event.indexOf(API_VERSION) < 0 || !string(event, "kind").equals("Event")) {
      return Optional.empty();
    }
    // The entries of the API server's audit log also have the kind Event.
    return switch (string(event, "apiVersion")) {
      case "v1" -> read(event, "message", "involvedObject");
      case "events.k8s.io/v1" -> read(event, "note", "regarding");
      default -> Optional.empty();
    };
  }

  private static Optional<ClusterEvent> read(
      AttributesView event, String messageKey, String subjectKey) {
    // The view of the subject is valid only until another entry of the event is read.
    boolean isWarning = string(event, "type").equals(WARNING);
    String reason = string(event, "reason");
    String message = string(event, messageKey);
    return map(event, subjectKey.getBytes(UTF_8))
        .map(subject ->
            new ClusterEvent(
                isWarning,
                reason,
                message,
                string(subject, "kind"),
                string(subject, "namespace"),
                string(subject, "name")));
  }

  /** Such as {@code Pod shop/cart-0 Failed: Error: ErrImagePull}. */
  public String summary() {
    String subject = kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    return (subject + " " + reason + (message.isEmpty() ? "" : ": " + message)).strip();
  }

  /** The severity number that {@code k8s_events} would send. */
  int severity() {
    return isWarning ? WARN_SEVERITY : LevelNames.INFO;
  }

  private static String string(AttributesView entries, String key) {
    return value(entries, key.getBytes(UTF_8), AnyValueType.STRING)
        .map(value -> value.content().utf8())
        .orElse("");
  }

  private static Optional<AttributesView> map(AttributesView entries, byte[] key) {
    return value(entries, key, AnyValueType.KVLIST).map(AnyValueView::kvlist);
  }

  private static Optional<AnyValueView> value(
      AttributesView entries, byte[] key, AnyValueType type) {
    int index = entries.indexOf(key);
    return index < 0
        ? Optional.empty()
        : Optional.of(entries.at(index).value()).filter(value -> value.type() == type);
  }
}
