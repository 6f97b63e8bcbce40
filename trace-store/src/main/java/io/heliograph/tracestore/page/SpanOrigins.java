package io.heliograph.tracestore.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.origin.OriginsBuilder;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import java.util.IdentityHashMap;

/**
 * The resource and the scope of each span of a page, and the service of each resource. Confined to
 * the thread of its page builder.
 */
final class SpanOrigins {

  /** The service name used if a resource has none. */
  static final byte[] UNKNOWN_SERVICE = "unknown_service".getBytes(UTF_8);

  static final byte[] SERVICE_NAME = "service.name".getBytes(UTF_8);

  private final OriginsBuilder origins;
  private final BytesColumnBuilder services;
  private final OriginEntry entry = new OriginEntry();
  private final ResourceView view = new ResourceView();

  /*
   * Caches rows by array identity. Most spans of a resource share one array, and hashing its
   * several hundred bytes would cost more than the rest of the span.
   */
  private final IdentityHashMap<byte[], Integer> resourceRows = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Integer> scopeRows = new IdentityHashMap<>();

  SpanOrigins(PageBuilder page) {
    origins = new OriginsBuilder(page);
    services = page.dictionary(SpanColumns.RESOURCE_SERVICE);
    page.onClear(resourceRows::clear);
    page.onClear(scopeRows::clear);
  }

  /**
   * Adds the resource and scope of the next span.
   *
   * @param resource encoded as an {@link OriginEntry}; must not change until the page is cleared
   * @param scope the scope, with the same encoding and constraints as the resource
   */
  void add(byte[] resource, byte[] scope) {
    int resourceRow = resourceRows.computeIfAbsent(resource, this::addResource);
    int scopeRow = scopeRows.computeIfAbsent(scope, this::addScope);
    origins.add(resourceRow, scopeRow);
  }

  private int addResource(byte[] resource) {
    int row = origins.resource(resource, resource.length);
    if (row == services.count()) {
      addService(resource);
    }
    return row;
  }

  private int addScope(byte[] scope) {
    return origins.scope(scope, scope.length);
  }

  private void addService(byte[] resource) {
    entry.wrap(resource, resource.length);
    var _ = addService(view.wrap(entry.message(), entry.schemaUrl()).attributes());
  }

  private int addService(AttributesView attributes) {
    int index = attributes.indexOf(SERVICE_NAME);
    if (index >= 0) {
      KeyValueView attribute = attributes.at(index);
      if (attribute.value().type() == AnyValueType.STRING) {
        Slice name = attribute.value().content();
        return services.add(name.array(), name.offset(), name.length());
      }
    }
    return services.add(UNKNOWN_SERVICE, 0, UNKNOWN_SERVICE.length);
  }

  /** The names of the page's services. */
  BytesDictionary services() {
    return services.entries();
  }

  void collectTerms(PageTerms terms) {
    origins.collectTerms(terms);
  }
}
