package io.heliograph.access.login;

import static java.util.stream.Collectors.joining;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.QueryParams;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/** Keeps cookies and follows redirects only on request. Confined to the test's thread. */
final class Browser implements AutoCloseable {

  final Map<String, Cookie> cookies = new LinkedHashMap<>();
  private final HttpClient http;

  Browser(SSLContext tls) {
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  /** The response's redirect target. */
  String visit(URI address) {
    return location(get(address));
  }

  HttpResponse<String> get(URI address) {
    HttpResponse<String> answer = getAsync(address).join();
    for (Cookie cookie : Cookie.fromSetCookieHeaders(answer.headers().allValues("set-cookie"))) {
      if (cookie.maxAge() == 0) {
        cookies.remove(cookie.name());
      } else {
        cookies.put(cookie.name(), cookie);
      }
    }
    return answer;
  }

  CompletableFuture<HttpResponse<String>> getAsync(URI address) {
    HttpRequest.Builder request = HttpRequest.newBuilder(address);
    if (!cookies.isEmpty()) {
      request.header(
          "Cookie",
          cookies.values().stream()
              .map(one -> one.name() + "=" + one.value())
              .collect(joining("; ")));
    }
    return http.sendAsync(request.build(), BodyHandlers.ofString());
  }

  /** Fills in the provider's form, and returns path and query of the callback. */
  String signIn(String loginPage, String claims) {
    String form =
        QueryParams.of("username", "subject-1", "claims", claims.replace('\'', '"'))
            .toQueryString();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(loginPage))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form))
            .build();
    URI callback = URI.create(location(http.sendAsync(request, BodyHandlers.ofString()).join()));
    return callback.getRawPath() + "?" + callback.getRawQuery();
  }

  private static String location(HttpResponse<String> answer) {
    return answer
        .headers()
        .firstValue("location")
        .orElseThrow(() -> new AssertionError(answer + ": " + answer.body()));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
