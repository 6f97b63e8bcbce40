package io.heliograph.receiver.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.heliograph.receiver.ingest.DroppedItems;
import java.util.stream.Collectors;

/**
 * Tracks the keys of a JSON request that OTLP does not define. They are ignored for forward
 * compatibility. If the request has no items, however, the keys are probably misspelled, and the
 * client is warned that nothing was stored.
 *
 * <p>Confined to one thread.
 */
final class UnknownKeys {

  private final Descriptor item;
  private boolean hasItems;

  /** The first unknown key and the valid keys at its location; empty if there is none. */
  private String first = "";

  /**
   * @param item the message type of the request's items
   */
  UnknownKeys(Descriptor item) {
    this.item = item;
  }

  /** Records the start of a message. */
  @SuppressWarnings("ReferenceEquality") // There is one descriptor of each type.
  void enter(Descriptor type) {
    hasItems |= type == item;
  }

  /** Records the unknown key at the position of {@code json}, in a message of {@code type}. */
  void add(JsonInput json, Descriptor type) {
    if (first.isEmpty()) {
      first =
          type.getFields().stream()
              .map(FieldDescriptor::getJsonName)
              .collect(Collectors.joining(", ", json.path() + " (expected: ", ")"));
    }
  }

  /**
   * The warning for the client, if any. It counts no dropped items, because the request has none.
   */
  DroppedItems omitted() {
    String problem = "the request contains no " + item.getName() + " and has an unknown key";
    return hasItems || first.isEmpty()
        ? DroppedItems.NOTHING
        : new DroppedItems(0, problem + ": " + first, problem);
  }
}
