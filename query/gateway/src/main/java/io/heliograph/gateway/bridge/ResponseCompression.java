package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.encoding.EncodingService;
import com.linecorp.armeria.unsafe.PooledObjects;

/**
 * Compresses HTTP responses. Use this instead of {@link EncodingService} itself.
 *
 * <p>That service passes on each chunk as a slice of one pooled buffer, and keeps writing to the
 * buffer. If it must grow, a chunk that is not yet sent can have other bytes afterwards. For
 * example, a chunk of 633 bytes that gzip's last 10 bytes follow can arrive as zeros under
 * concurrent requests. Each chunk is therefore copied before the next one is compressed.
 */
public final class ResponseCompression {

  private ResponseCompression() {}

  /** Compresses the common types of text, such as JSON and scripts. */
  public static HttpService ofText(HttpService service) {
    return copyingChunks(EncodingService.builder().build(service));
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
