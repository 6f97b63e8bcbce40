package io.heliograph.access.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.net.InetAddress;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequestHandler;
import no.nav.security.mock.oauth2.http.OAuth2HttpResponse;
import no.nav.security.mock.oauth2.http.Route;
import no.nav.security.mock.oauth2.http.Ssl;
import no.nav.security.mock.oauth2.token.KeyProvider;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import org.jspecify.annotations.Nullable;

/** mock-oauth2-server on loopback, with responses that a test can modify. Thread-safe. */
final class MockProvider implements AutoCloseable {

  static final String DISCOVERY = "openid-configuration";
  static final String TOKEN = "token";
  static final String KEYS = "jwks";
  static final String USER_INFO = "userinfo";

  private static final String ISSUER_ID = "default";

  /** Makes an ID token of the claims of the provider's own. */
  interface Forgery {
    String of(JWTClaimsSet claims) throws JOSEException;
  }

  private final NettyWrapper http;
  private final List<OAuth2HttpRequest> requests = new CopyOnWriteArrayList<>();
  private final Map<String, UnaryOperator<OAuth2HttpResponse>> changes = new ConcurrentHashMap<>();
  private volatile KeyProvider keys = new KeyProvider();
  private volatile Route routes;

  MockProvider(@Nullable Ssl tls) {
    http = new NettyWrapper(tls);
    routes = routes(keys, http);
    http.start(InetAddress.getLoopbackAddress(), 0, this::answer);
  }

  private static Route routes(KeyProvider keys, NettyWrapper http) {
    OAuth2Config config =
        new OAuth2Config(true, null, null, false, new OAuth2TokenProvider(keys), Set.of(), http);
    return new OAuth2HttpRequestHandler(config).getAuthorizationServer();
  }

  private OAuth2HttpResponse answer(OAuth2HttpRequest request) {
    requests.add(request);
    return changes.getOrDefault(endpoint(request), same -> same).apply(routes.invoke(request));
  }

  private static String endpoint(OAuth2HttpRequest request) {
    return request.getUrl().pathSegments().getLast();
  }

  URI issuer() {
    return http.url(ISSUER_ID).uri();
  }

  List<OAuth2HttpRequest> requests(String endpoint) {
    return requests.stream().filter(request -> endpoint(request).equals(endpoint)).toList();
  }

  /** Restores the normal responses and clears the recorded requests. */
  void reset() {
    changes.clear();
    requests.clear();
  }

  /** Rotates the key but keeps its ID. */
  void rotateKey(String algorithm) {
    keys = new KeyProvider(List.of(), algorithm);
    routes = routes(keys, http);
  }

  void replace(String endpoint, int status, String body) {
    changes.put(endpoint, old -> new OAuth2HttpResponse(old.getHeaders(), status, body, null));
  }

  void edit(String endpoint, Consumer<Map<String, Object>> edit) {
    changes.put(
        endpoint,
        old -> {
          try {
            Map<String, Object> json = JSONObjectUtils.parse(old.getBody());
            edit.accept(json);
            return new OAuth2HttpResponse(
                old.getHeaders(), old.getStatus(), JSONObjectUtils.toJSONString(json), null);
          } catch (ParseException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** Changes the ID token and signs it again with the provider's key. */
  void editIdToken(UnaryOperator<JWTClaimsSet.Builder> edit) {
    forgeIdToken(claims ->
        sign(
            edit.apply(new JWTClaimsSet.Builder(claims)).build(),
            keys.signingKey(ISSUER_ID),
            keys.algorithm()));
  }

  void forgeIdToken(Forgery forgery) {
    edit(
        TOKEN,
        json -> {
          try {
            String token = (String) Objects.requireNonNull(json.get("id_token"));
            json.put("id_token", forgery.of(SignedJWT.parse(token).getJWTClaimsSet()));
          } catch (ParseException | JOSEException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  static String sign(JWTClaimsSet claims, JWK key, JWSAlgorithm algorithm) throws JOSEException {
    SignedJWT token =
        new SignedJWT(new JWSHeader.Builder(algorithm).keyID(ISSUER_ID).build(), claims);
    token.sign(new DefaultJWSSignerFactory().createJWSSigner(key, algorithm));
    return token.serialize();
  }

  @Override
  public void close() {
    http.close();
  }
}
