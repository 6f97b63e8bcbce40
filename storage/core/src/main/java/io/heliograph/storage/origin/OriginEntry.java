package io.heliograph.storage.origin;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;

/**
 * A resource or scope as one byte string: its enclosing message, such as {@code ResourceSpans} or
 * {@code ScopeLogs}, without the nested scopes or items. Appending them restores the complete
 * message. Confined to one thread; the slices are reused.
 */
public final class OriginEntry {

  /** Few resources are larger, even with the attributes of Kubernetes and a command line. */
  public static final int USUAL_BYTES_MAX = 4 << 10;

  private final WireCursor cursor = new WireCursor();
  private final Slice message = new Slice();
  private final Slice schemaUrl = new Slice();

  /** Writes a resource and its schema URL. */
  public static void write(ResourceView resource, WireWriter out) {
    out.bytesIfPresent(OtlpTag.ResourceItems.RESOURCE, resource.message());
    out.bytesUnlessDefault(OtlpTag.ResourceItems.SCHEMA_URL, resource.schemaUrl());
  }

  /** Writes a scope and its schema URL. */
  public static void write(ScopeView scope, WireWriter out) {
    out.bytesIfPresent(OtlpTag.ScopeItems.SCOPE, scope.message());
    out.bytesUnlessDefault(OtlpTag.ScopeItems.SCHEMA_URL, scope.schemaUrl());
  }

  /** Wraps the first {@code length} bytes of {@code encoded}: a resource or a scope. */
  public OriginEntry wrap(byte[] encoded, int length) {
    message.clear();
    schemaUrl.clear();
    cursor.reset(encoded, 0, length);
    while (cursor.nextField()) {
      // The tags are the same for resources and scopes.
      switch (cursor.tag()) {
        case OtlpTag.ResourceItems.RESOURCE -> message.wrap(cursor);
        case OtlpTag.ResourceItems.SCHEMA_URL -> schemaUrl.wrap(cursor);
        default -> {}
      }
    }
    return this;
  }

  /** The Resource or InstrumentationScope; absent if none was sent. */
  public Slice message() {
    return message;
  }

  public Slice schemaUrl() {
    return schemaUrl;
  }
}
