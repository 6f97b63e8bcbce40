package io.heliograph.server.http;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ServerCacheControl;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.file.FileService;
import com.linecorp.armeria.server.file.FileServiceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the UI's files. Any other path is a UI route: it gets the single HTML file, whose script
 * reads the path.
 */
final class UiFiles {

  private static final String INDEX = "index.html";
  private static final Set<String> PAGE_PATHS = Set.of("/", "/" + INDEX);

  /** Nothing is loaded from elsewhere, and nothing in telemetry can become script or style. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none';"
          + " form-action 'none'; frame-ancestors 'none'";

  private UiFiles() {}

  /**
   * @param folder the directory that contains the built UI; empty if there is none
   */
  static void install(ServerBuilder builder, Optional<Path> folder, BasePath base) {
    if (folder.isEmpty() || !Files.isRegularFile(folder.get().resolve(INDEX))) {
      builder.serviceUnder("/", UiFiles::notBuilt);
      return;
    }
    Path root = folder.get();
    HttpService page =
        (context, request) ->
            HttpResponse.of(
                CompletableFuture.supplyAsync(
                    () -> page(root.resolve(INDEX), base), context.blockingTaskExecutor()));
    HttpService files = filesIn(root).build().orElse(page);
    // File names under assets carry a hash of their content.
    builder.serviceUnder(
        "/assets",
        secure(filesIn(root.resolve("assets")).cacheControl(ServerCacheControl.IMMUTABLE).build()));
    builder.serviceUnder(
        "/",
        secure((context, request) ->
            (PAGE_PATHS.contains(context.path()) ? page : files).serve(context, request)));
  }

  /**
   * Armeria's cache of files is off. Under concurrent requests, it can release a file's buffer
   * while a response still needs it, and that response then has the status 500.
   */
  private static FileServiceBuilder filesIn(Path folder) {
    return FileService.builder(folder).serveCompressedFiles(true).maxCacheEntries(0);
  }

  /** Read for each request, because a build may replace the file while the server runs. */
  private static HttpResponse page(Path file, BasePath base) {
    try {
      return HttpResponse.of(
          ResponseHeaders.builder(HttpStatus.OK)
              .contentType(MediaType.HTML_UTF_8)
              .set(HttpHeaderNames.CACHE_CONTROL, ServerCacheControl.REVALIDATED.asHeaderValue())
              .build(),
          HttpData.ofUtf8(base.rebase(Files.readString(file))));
    } catch (IOException e) {
      return HttpResponse.of(HttpStatus.NOT_FOUND);
    }
  }

  private static HttpService secure(HttpService files) {
    return files.decorate((delegate, context, request) -> {
      context.mutateAdditionalResponseHeaders(headers ->
          headers
              .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY)
              .set(HttpHeaderNames.X_CONTENT_TYPE_OPTIONS, "nosniff")
              .set(HttpHeaderNames.REFERRER_POLICY, "no-referrer"));
      return request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD
          ? delegate.serve(context, request)
          : HttpResponse.of(HttpStatus.NOT_FOUND);
    });
  }

  private static HttpResponse notBuilt(
      com.linecorp.armeria.server.ServiceRequestContext context,
      com.linecorp.armeria.common.HttpRequest request) {
    return HttpResponse.of(
        HttpStatus.NOT_FOUND,
        MediaType.PLAIN_TEXT_UTF_8,
        "This build has no UI: ./heliograph run builds it.\n");
  }
}
