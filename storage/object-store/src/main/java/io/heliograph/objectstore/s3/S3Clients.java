package io.heliograph.objectstore.s3;

import io.heliograph.base.net.OutgoingProxy;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.RequestCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * The SDK's clients of one store. Thread-safe.
 *
 * @param repeating the client that makes up to three attempts
 * @param once the client that makes one attempt, for conditional writes, where a retry would be
 *     rejected if the first attempt had succeeded
 */
record S3Clients(S3Client repeating, S3Client once) implements AutoCloseable {

  /**
   * The JDK reads this property once, and by default keeps only five idle connections to a host.
   */
  private static final String IDLE_CONNECTIONS_PROPERTY = "http.maxConnections";

  private static final String IDLE_CONNECTIONS = "64";

  static S3Clients open(
      ObjectStoreConfig config, S3Limits limits, RequestCounter counter, boolean isCloudStorage)
      throws IOException {
    System.getProperties().putIfAbsent(IDLE_CONNECTIONS_PROPERTY, IDLE_CONNECTIONS);
    System.getProperties()
        .putIfAbsent(
            SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), ProxiedHttpService.class.getName());
    try {
      S3ClientBuilder builder =
          S3Client.builder()
              .region(region(config))
              .credentialsProvider(credentials(config))
              .httpClient(
                  httpClient(config.tls().map(CurrentTlsSockets::new), limits.silenceMillis()))
              // Many servers support neither trailers nor newer checksums. Writes carry
              // Content-MD5.
              .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
              .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
              .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
      config
          .endpoint()
          .ifPresent(url -> builder.endpointOverride(URI.create(url)).forcePathStyle(true));
      S3Client repeating = build(builder, AwsRetryStrategy.standardRetryStrategy(), counter);
      if (isCloudStorage) {
        builder.putAuthScheme(new CloudStorageSigner(InstantSource.system()));
      }
      return new S3Clients(repeating, build(builder, AwsRetryStrategy.doNotRetry(), counter));
    } catch (SdkException e) {
      throw new IOException("cannot open " + config.url() + ": " + e.getMessage(), e);
    }
  }

  private static S3Client build(
      S3ClientBuilder builder, RetryStrategy retries, RequestCounter counter) {
    return builder
        .overrideConfiguration(all ->
            all.retryStrategy(retries).addExecutionInterceptor(new RequestInterceptor(counter)))
        .build();
  }

  private static Region region(ObjectStoreConfig config) throws IOException {
    if (config.region().isPresent() || config.endpoint().isPresent()) {
      return config.region().map(Region::of).orElse(Region.US_EAST_1);
    }
    try {
      return new DefaultAwsRegionProviderChain().getRegion();
    } catch (SdkException e) {
      throw new IOException(
          "region of "
              + config.url()
              + ": not set (expected: object-store.region, AWS_REGION or an AWS profile)",
          e);
    }
  }

  private static AwsCredentialsProvider credentials(ObjectStoreConfig config) {
    return config
        .credentials()
        .<AwsCredentialsProvider>map(source ->
            () -> {
              ObjectStoreConfig.Credentials keys = source.get();
              return AwsBasicCredentials.create(keys.accessKey(), keys.secretKey());
            })
        .orElseGet(() -> DefaultCredentialsProvider.builder().build());
  }

  static SdkHttpClient httpClient(Optional<SSLSocketFactory> sockets, int silenceMillis) {
    return UrlConnectionHttpClient.create(uri -> connection(uri, sockets, silenceMillis));
  }

  private static HttpURLConnection connection(
      URI uri, Optional<SSLSocketFactory> sockets, int silenceMillis) {
    try {
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
      if (connection instanceof HttpsURLConnection secure) {
        sockets.ifPresent(secure::setSSLSocketFactory);
      } else {
        // A streamed upload cannot be repeated after a challenge. With TLS, this header would reach
        // the store, so the JDK answers the challenge to its CONNECT instead.
        OutgoingProxy.authorization(uri)
            .ifPresent(login -> connection.setRequestProperty("Proxy-Authorization", login));
      }
      connection.setConnectTimeout(Math.ceilDiv(silenceMillis, 2));
      connection.setReadTimeout(silenceMillis);
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    once.close();
    repeating.close();
  }
}
