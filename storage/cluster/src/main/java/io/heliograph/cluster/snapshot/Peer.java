package io.heliograph.cluster.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.heliograph.base.file.HumanUnits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client for another server's snapshot endpoints. Confined to the fetching thread. */
final class Peer {

  private static final Logger LOG = LoggerFactory.getLogger(Peer.class);
  private static final int MESSAGE_CHARACTERS_MAX = 500;
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final HttpClient client;
  private final URI base;
  private final PeerCredentials credentials;
  private final SnapshotFetcher.Options options;

  Peer(HttpClient client, URI base, PeerCredentials credentials, SnapshotFetcher.Options options) {
    this.client = client;
    this.base = base;
    this.credentials = credentials;
    this.options = options;
  }

  /** Requests a new snapshot. */
  SnapshotList take() throws IOException, InterruptedException {
    HttpRequest.Builder request = request("").POST(HttpRequest.BodyPublishers.noBody());
    return SnapshotList.decode(
        body(send(request, SnapshotList.BYTES_MAX, options.takingTimeout())));
  }

  /** Reads a chunk and verifies its length and checksum, retrying on failure. */
  byte[] read(SnapshotList list, int file, long offset, int length)
      throws IOException, InterruptedException {
    String path = "/%s/files/%s?offset=%s&length=%s".formatted(list.id(), file, offset, length);
    String chunk = list.files().get(file).name() + " at offset " + offset;
    for (int attempt = 1; ; attempt++) {
      boolean isNotFound = false;
      try {
        HttpResponse<byte[]> response =
            send(request(path), SnapshotProtocol.CHUNK_BYTES_MAX, options.chunkTimeout());
        isNotFound = response.statusCode() == NOT_FOUND;
        return checked(response, length);
      } catch (IOException e) {
        if (isNotFound || attempt == options.attempts()) {
          throw new IOException(chunk + ": " + e.getMessage(), e);
        }
        LOG.warn("retrying snapshot chunk: peer={} {}: {}", base, chunk, e.getMessage());
        Thread.sleep(options.retryInterval().multipliedBy(attempt));
      }
    }
  }

  private static byte[] checked(HttpResponse<byte[]> response, int length) throws IOException {
    byte[] chunk = body(response);
    if (chunk.length != length) {
      throw new IOException(
          "the peer sent the wrong number of bytes: "
              + chunk.length
              + " (expected: "
              + length
              + ")");
    }
    String declared =
        response.headers().firstValue(SnapshotProtocol.CHECKSUM_HEADER).orElse("none");
    String found = SnapshotProtocol.checksum(chunk);
    if (!found.equals(declared)) {
      throw new IOException(
          "snapshot chunk has the wrong checksum: "
              + found
              + " (expected: "
              + printable(declared)
              + ")");
    }
    return chunk;
  }

  /** Requests the deletion of a snapshot. If the request is lost, the snapshot expires. */
  void release(UUID id) throws InterruptedException {
    try {
      send(request("/" + id).DELETE(), SnapshotProtocol.CHUNK_BYTES_MAX, options.chunkTimeout());
    } catch (IOException e) {
      LOG.info(
          "cannot release snapshot; it will expire: peer={} id={}: {}", base, id, e.getMessage());
    }
  }

  private HttpRequest.Builder request(String path) throws IOException {
    if (credentials.needsTls() && !"https".equals(base.getScheme())) {
      throw new IOException(
          "invalid peer address: " + base + " (expected: https, because this server uses TLS)");
    }
    String prefix = CharMatcher.is('/').trimTrailingFrom(base.toString());
    try {
      return HttpRequest.newBuilder(URI.create(prefix + SnapshotProtocol.PATH + path));
    } catch (IllegalArgumentException e) {
      throw new IOException("invalid peer address: " + base + " (expected: http://host:port)", e);
    }
  }

  /** The timeout covers the whole response, whereas a request's own timeout ends at the headers. */
  private HttpResponse<byte[]> send(HttpRequest.Builder request, int bytesMax, Duration timeout)
      throws IOException, InterruptedException {
    credentials.authorization().ifPresent(value -> request.setHeader("Authorization", value));
    CompletableFuture<HttpResponse<byte[]>> response =
        client.sendAsync(
            request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), bytesMax));
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no complete response within " + HumanUnits.duration(timeout), e);
    } catch (ExecutionException e) {
      throw new IOException(
          "no response: " + printable(Objects.requireNonNullElse(e.getCause(), e).toString()), e);
    } finally {
      response.cancel(true);
    }
  }

  private static byte[] body(HttpResponse<byte[]> response) throws IOException {
    if (response.statusCode() != OK) {
      throw new IOException(
          "HTTP " + response.statusCode() + ": " + printable(new String(response.body(), UTF_8)));
    }
    return response.body();
  }

  /** Sanitizes a string from another server for logging. */
  static String printable(String text) {
    String truncated = Ascii.truncate(text.strip(), MESSAGE_CHARACTERS_MAX, "...");
    return CharMatcher.inRange(' ', '~').negate().replaceFrom(truncated, '?');
  }
}
