package io.heliograph.server.http;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.SnapshotProtocol;
import io.heliograph.cluster.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes through which another server downloads a snapshot of this one. Thread-safe. */
public final class SnapshotPaths {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotPaths.class);

  /** Replaces the port's timeout, which is meant for queries. The client times out earlier. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * The limit on concurrent requests, which hold a thread or a chunk. Clients send one at a time.
   */
  private static final int REQUESTS_MAX = 16;

  /** Builds a response. May block. */
  private interface ResponseFactory {
    HttpResponse make(ServiceRequestContext context) throws IOException, InterruptedException;
  }

  private final Snapshots snapshots;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);

  private SnapshotPaths(Snapshots snapshots) {
    this.snapshots = snapshots;
  }

  /** Adds the paths below {@link SnapshotProtocol#PATH}. */
  public static void install(ServerBuilder builder, Snapshots snapshots) {
    SnapshotPaths paths = new SnapshotPaths(snapshots);
    paths.route(builder, HttpMethod.POST, "", paths::take);
    paths.route(builder, HttpMethod.GET, "/{id}/files/{file}", paths::read);
    paths.route(builder, HttpMethod.DELETE, "/{id}", paths::release);
  }

  private void route(
      ServerBuilder builder, HttpMethod method, String path, ResponseFactory handler) {
    builder
        .route()
        .methods(method)
        .path(SnapshotProtocol.PATH + path)
        .build((context, request) -> serve(context, handler));
  }

  // No stage that is chained to the response can fail.
  @SuppressWarnings("FutureReturnValueIgnored")
  private HttpResponse serve(ServiceRequestContext context, ResponseFactory handler) {
    if (!requests.tryAcquire()) {
      return text(
          HttpStatus.SERVICE_UNAVAILABLE,
          "too many concurrent snapshot requests (limit: " + REQUESTS_MAX + "); retry later");
    }
    context.setRequestTimeout(TimeoutMode.SET_FROM_NOW, TIMEOUT);
    CompletableFuture<HttpResponse> response =
        CompletableFuture.supplyAsync(() -> make(context, handler), context.blockingTaskExecutor());
    CompletableFuture.allOf(response, context.log().whenComplete())
        .whenComplete((done, error) -> requests.release());
    return HttpResponse.of(response);
  }

  private static HttpResponse make(ServiceRequestContext context, ResponseFactory handler) {
    try {
      return handler.make(context);
    } catch (IllegalArgumentException e) {
      return text(HttpStatus.BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      // The message of a file system exception may be just a path.
      String reason =
          e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
      LOG.warn("snapshot request rejected: {}", reason);
      return text(HttpStatus.SERVICE_UNAVAILABLE, reason);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return text(HttpStatus.SERVICE_UNAVAILABLE, "server is stopping");
    }
  }

  private HttpResponse take(ServiceRequestContext context)
      throws IOException, InterruptedException {
    SnapshotList list = snapshots.take();
    if (context.isCancelled()) {
      snapshots.release(list.id());
    }
    return bytes(list.encode());
  }

  private HttpResponse read(ServiceRequestContext context) throws IOException {
    UUID id = id(context);
    return snapshots
        .read(
            id,
            Integer.parseInt(String.valueOf(context.pathParam("file"))),
            Long.parseLong(parameter(context, "offset")),
            Integer.parseInt(parameter(context, "length")))
        .map(SnapshotPaths::bytes)
        .orElseGet(() ->
            text(HttpStatus.NOT_FOUND, "snapshot: " + id + " not found; it may have expired"));
  }

  private HttpResponse release(ServiceRequestContext context) {
    snapshots.release(id(context));
    return HttpResponse.of(HttpStatus.NO_CONTENT);
  }

  private static UUID id(ServiceRequestContext context) {
    return UUID.fromString(String.valueOf(context.pathParam("id")));
  }

  private static String parameter(ServiceRequestContext context, String name) {
    String value = context.queryParam(name);
    if (value == null) {
      throw new IllegalArgumentException(name + ": missing (expected: a number of bytes)");
    }
    return value;
  }

  /** Uses a content type that the port does not compress; the files are already compressed. */
  private static HttpResponse bytes(byte[] body) {
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.OK)
            .contentType(MediaType.OCTET_STREAM)
            .add(SnapshotProtocol.CHECKSUM_HEADER, SnapshotProtocol.checksum(body))
            .build(),
        HttpData.wrap(body));
  }

  private static HttpResponse text(HttpStatus status, String message) {
    return HttpResponse.of(status, MediaType.PLAIN_TEXT_UTF_8, message);
  }
}
