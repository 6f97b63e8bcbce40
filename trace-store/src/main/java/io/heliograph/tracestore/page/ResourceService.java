package io.heliograph.tracestore.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.wire.ResourceView;

/** Finds the service name of encoded resources. Confined to one thread. */
public final class ResourceService {

  /** The service name used if a resource has none. */
  static final byte[] UNKNOWN = "unknown_service".getBytes(UTF_8);

  static final byte[] KEY = "service.name".getBytes(UTF_8);

  private final OriginEntry entry = new OriginEntry();
  private final ResourceView view = new ResourceView();

  /**
   * @param resource encoded as an {@link OriginEntry}
   */
  public Bytes of(byte[] resource) {
    entry.wrap(resource, resource.length);
    return view.wrap(entry.message(), entry.schemaUrl())
        .attributes()
        .string(KEY)
        .map(name -> Bytes.copyOf(name.array(), name.offset(), name.length()))
        .orElseGet(() -> Bytes.copyOf(UNKNOWN));
  }
}
