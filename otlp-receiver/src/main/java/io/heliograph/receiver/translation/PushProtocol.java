package io.heliograph.receiver.translation;

import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.receiver.http.HttpExport;

/** A protocol whose requests over HTTP are translated into OTLP. Thread-safe. */
@FunctionalInterface
public interface PushProtocol {

  /**
   * Creates the export for a request's headers.
   *
   * @throws UnsupportedContentException if the content type or encoding is not supported
   */
  HttpExport export(RequestHeaders headers, String tenant) throws UnsupportedContentException;
}
