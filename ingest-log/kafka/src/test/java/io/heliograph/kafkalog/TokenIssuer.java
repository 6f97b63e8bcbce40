package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;

/** An OAuth token endpoint on loopback for client credentials, and the broker's side of it. */
public final class TokenIssuer implements AutoCloseable {

  static final String SECRET = "client-secret";

  /** A time in the year 2100. */
  private static final long EXPIRY_SECONDS = 4_102_444_800L;

  private static final String TOKEN =
      String.join(
          ".",
          encode("{\"alg\":\"RS256\"}"),
          encode("{\"sub\":\"heliograph\",\"exp\":" + EXPIRY_SECONDS + "}"),
          encode("signature"));

  private static volatile boolean isRevoked;

  private final HttpServer server;

  TokenIssuer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/token", TokenIssuer::issue);
    server.start();
  }

  /** Accepts the issuer's token unless it is revoked. The broker creates it by its name. */
  public static final class Validator implements AuthenticateCallbackHandler {

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
      for (Callback callback : callbacks) {
        if (!(callback instanceof OAuthBearerValidatorCallback validation)) {
          throw new UnsupportedCallbackException(callback);
        } else if (isRevoked || !validation.tokenValue().equals(TOKEN)) {
          validation.error("invalid_token", null, null);
        } else {
          validation.token(
              new BasicOAuthBearerToken(TOKEN, Set.of(), EXPIRY_SECONDS * 1000, "heliograph", 0L));
        }
      }
    }

    @Override
    public void configure(
        Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

    @Override
    public void close() {}
  }

  static void revoke(boolean revoked) {
    isRevoked = revoked;
  }

  /** The client properties from the manual. */
  Map<String, String> clientProperties(String secret) {
    return Map.of(
        "sasl.mechanism",
        "OAUTHBEARER",
        "sasl.login.callback.handler.class",
        OAuthBearerLoginCallbackHandler.class.getName(),
        "sasl.oauthbearer.token.endpoint.url",
        "http://127.0.0.1:" + server.getAddress().getPort() + "/token",
        "sasl.jaas.config",
        "%s required clientId=\"heliograph\" clientSecret=\"%s\";"
            .formatted(OAuthBearerLoginModule.class.getName(), secret));
  }

  private static void issue(HttpExchange exchange) throws IOException {
    try (exchange) {
      String expected =
          "Basic " + Base64.getEncoder().encodeToString(("heliograph:" + SECRET).getBytes(UTF_8));
      boolean isKnown = expected.equals(exchange.getRequestHeaders().getFirst("Authorization"));
      String body =
          isKnown ? "{\"access_token\":\"" + TOKEN + "\"}" : "{\"error\":\"invalid_client\"}";
      exchange.sendResponseHeaders(isKnown ? 200 : 400, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private static String encode(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
    System.clearProperty(OAuthAllowList.URLS);
  }
}
