package io.heliograph.cli.query;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** A namespace or team to which the server narrows its responses. */
public record ServiceFilter(boolean isTeam, String name) {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("x-heliograph-filter", Metadata.ASCII_STRING_MARSHALLER);

  public static ServiceFilter namespace(String name) {
    return new ServiceFilter(false, name);
  }

  public static ServiceFilter team(String name) {
    return new ServiceFilter(true, name);
  }

  /** Returns an interceptor that adds this filter to each call. */
  public ClientInterceptor interceptor() {
    Metadata headers = new Metadata();
    headers.put(
        HEADER,
        (isTeam ? "team=" : "namespace=") + URLEncoder.encode(name, StandardCharsets.UTF_8));
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }
}
