package io.heliograph.access.login;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fetches the provider's endpoints on demand, and caches them. Thread-safe. */
final class Discovery {

  private static final Duration CACHE_TTL = Duration.ofMinutes(10);

  /**
   * The part of the provider's metadata that is used; no other part can fail a login.
   *
   * @param wantsSecretInBody whether the provider supports client_secret_post and not
   *     client_secret_basic
   */
  record Endpoints(
      Issuer issuer,
      URI authorization,
      URI token,
      URI keys,
      @Nullable URI userInfo,
      boolean wantsSecretInBody) {}

  private record CacheEntry(Endpoints endpoints, Instant until) {}

  private final URI issuer;
  private final BackChannel channel;
  private final InstantSource clock;
  private volatile @Nullable CacheEntry cached;

  Discovery(URI issuer, BackChannel channel, InstantSource clock) {
    this.issuer = issuer;
    this.channel = channel;
    this.clock = clock;
  }

  Endpoints endpoints() throws LoginException, InterruptedException {
    CacheEntry entry = cached;
    if (entry == null || clock.instant().isAfter(entry.until)) {
      entry = new CacheEntry(fetch(), clock.instant().plus(CACHE_TTL));
      cached = entry;
    }
    return entry.endpoints;
  }

  /** Clears the cache, so that the next login fetches the endpoints again. */
  void forget() {
    cached = null;
  }

  private Endpoints fetch() throws LoginException, InterruptedException {
    URI address = URI.create(withoutSlash(issuer.toString()) + "/.well-known/openid-configuration");
    HTTPResponse response =
        channel.send("discovery", new HTTPRequest(HTTPRequest.Method.GET, address));
    if (!response.indicatesSuccess()) {
      throw LoginException.ofProvider(
          "discovery failed with HTTP status " + response.getStatusCode() + " from " + address);
    }
    try {
      return read(JSONObjectUtils.parse(response.getBody()));
    } catch (ParseException e) {
      throw LoginException.ofProvider("discovery: no OpenID provider metadata at " + address);
    }
  }

  private Endpoints read(Map<String, Object> metadata) throws LoginException, ParseException {
    URI reportedIssuer = endpoint(metadata, "issuer");
    if (!withoutSlash(reportedIssuer.toString()).equals(withoutSlash(issuer.toString()))) {
      throw LoginException.ofProvider(
          "discovery: the provider reports a different issuer: "
              + reportedIssuer
              + " (expected: "
              + issuer
              + ")");
    }
    List<String> methods =
        JSONObjectUtils.getStringList(metadata, "token_endpoint_auth_methods_supported");
    return new Endpoints(
        new Issuer(reportedIssuer),
        endpoint(metadata, "authorization_endpoint"),
        endpoint(metadata, "token_endpoint"),
        endpoint(metadata, "jwks_uri"),
        metadata.get("userinfo_endpoint") == null ? null : endpoint(metadata, "userinfo_endpoint"),
        methods != null
            && methods.contains("client_secret_post")
            && !methods.contains("client_secret_basic"));
  }

  private static URI endpoint(Map<String, Object> metadata, String name)
      throws LoginException, ParseException {
    URI address = JSONObjectUtils.getURI(metadata, name);
    if (address == null || !LoginConfig.isProtected(address)) {
      throw LoginException.ofProvider("discovery: " + name + " (expected: an https URL)");
    }
    return address;
  }

  private static String withoutSlash(String address) {
    return address.replaceFirst("/+$", "");
  }
}
