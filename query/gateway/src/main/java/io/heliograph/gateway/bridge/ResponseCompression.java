package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.encoding.EncodingService;
import com.linecorp.armeria.unsafe.PooledObjects;
import java.util.List;

/**
 * Compresses HTTP responses. Use this instead of {@link EncodingService} itself.
 *
 * <p>That service passes on each chunk as a slice of one pooled buffer, and keeps writing to the
 * buffer. If it must grow, a chunk that is not yet sent can have other bytes afterwards. For
 * example, a chunk of 633 bytes that gzip's last 10 bytes follow can arrive as zeros under
 * concurrent requests. Each chunk is therefore copied before the next one is compressed.
 */
public final class ResponseCompression {

  private static final List<MediaType> TEXT =
      List.of(
          MediaType.ANY_TEXT_TYPE,
          MediaType.APPLICATION_XML_UTF_8,
          MediaType.JAVASCRIPT_UTF_8,
          MediaType.JSON_UTF_8);

  private ResponseCompression() {}

  /**
   * Compresses the common types of text, such as scripts. JSON without a charset is left out,
   * because Prometheus's routes send it from the event loop of their connection.
   */
  public static HttpService ofText(HttpService service) {
    return copyingChunks(
        EncodingService.builder()
            .encodableContentTypes(type -> TEXT.stream().anyMatch(type::belongsTo))
            .build(service));
  }

  /** Compresses all content types. */
  public static HttpService ofAll(HttpService service) {
    return copyingChunks(EncodingService.builder().encodableContentTypes(_ -> true).build(service));
  }

  private static HttpService copyingChunks(HttpService encoding) {
    return encoding.decorate((delegate, context, request) -> {
      HttpResponse response = delegate.serve(context, request);
      return request.headers().contains(HttpHeaderNames.ACCEPT_ENCODING)
          ? response.mapData(PooledObjects::copyAndClose)
          : response;
    });
  }
}
