package io.heliograph.objectstore.s3;

import java.util.Optional;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Creates the HTTP clients that the SDK's credential providers use for STS. The SDK's default
 * client has its own rules for the proxy variables, and sends HTTPS requests to {@code HTTP_PROXY}.
 * Public, because the SDK loads it by name. Immutable.
 */
public final class ProxiedHttpService
    implements SdkHttpService, SdkHttpClient.Builder<ProxiedHttpService> {

  private static final int SILENCE_MILLIS = 30_000;

  @Override
  public ProxiedHttpService createHttpClientBuilder() {
    return this;
  }

  @Override
  public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
    return S3Clients.httpClient(Optional.empty(), SILENCE_MILLIS);
  }
}
