package io.heliograph.access.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.heliograph.access.TeamDirectory;
import io.heliograph.access.login.Discovery.Endpoints;
import io.heliograph.access.login.LoginException.Kind;
import java.net.URI;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A client for the OpenID provider. Methods block until it responds. Thread-safe. */
final class Provider {

  private final LoginConfig config;
  private final TeamDirectory teams;
  private final ClientID client;
  private final BackChannel channel;
  private final Discovery discovery;
  private final IdTokens idTokens;

  Provider(LoginConfig config, SSLContext tls, TeamDirectory teams, InstantSource clock) {
    this.config = config;
    this.teams = teams;
    this.client = new ClientID(config.client().id());
    this.channel = new BackChannel(tls, config.timeout());
    this.discovery = new Discovery(config.issuer(), channel, clock);
    this.idTokens = new IdTokens(config.client().id(), clock);
  }

  /** Where the browser is sent to log in. */
  URI loginPage(Attempt attempt) throws LoginException, InterruptedException {
    Scope scope = new Scope("openid");
    config.client().scopes().forEach(scope::add);
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, client, config.redirectUri())
        .endpointURI(discovery.endpoints().authorization())
        .state(attempt.state())
        .nonce(attempt.nonce())
        .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  /**
   * Exchanges an authorization code for the user's claims.
   *
   * @param issuer the issuer of the code, if the provider has named it (RFC 9207)
   */
  Claims identify(String code, @Nullable String issuer, Attempt attempt)
      throws LoginException, InterruptedException {
    Endpoints endpoints = discovery.endpoints();
    if (issuer != null && !issuer.equals(endpoints.issuer().getValue())) {
      throw LoginException.ofProvider("callback: iss does not match the configured issuer");
    }
    try {
      return claimsOf(redeem(code, attempt, endpoints), attempt, endpoints);
    } catch (LoginException e) {
      if (e.kind() == Kind.PROVIDER) {
        discovery.forget();
      }
      throw e;
    }
  }

  private OIDCTokens redeem(String code, Attempt attempt, Endpoints endpoints)
      throws LoginException, InterruptedException {
    AuthorizationCodeGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), config.redirectUri(), attempt.verifier());
    TokenRequest.Builder request =
        config.client().secret().isEmpty()
            ? new TokenRequest.Builder(endpoints.token(), client, grant)
            : new TokenRequest.Builder(endpoints.token(), authentication(endpoints), grant);
    HTTPResponse response = channel.send("token endpoint", request.build().toHTTPRequest());
    if (!response.indicatesSuccess()) {
      String error = LoginException.sanitize(ErrorObject.parse(response).getCode());
      throw new LoginException(
          error.equals("invalid_grant") ? Kind.EXPIRED : Kind.PROVIDER,
          "token endpoint: " + error + " with status " + response.getStatusCode());
    }
    try {
      OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
      if (tokens.getIDToken() == null) {
        throw LoginException.ofProvider("token endpoint: the response contains no ID token");
      }
      return tokens;
    } catch (com.nimbusds.oauth2.sdk.ParseException e) {
      throw LoginException.ofProvider("token endpoint: response is not a valid token response");
    }
  }

  private ClientAuthentication authentication(Endpoints endpoints) {
    Secret secret = new Secret(config.client().secret());
    return endpoints.wantsSecretInBody()
        ? new ClientSecretPost(client, secret)
        : new ClientSecretBasic(client, secret);
  }

  private Claims claimsOf(OIDCTokens tokens, Attempt attempt, Endpoints endpoints)
      throws LoginException, InterruptedException {
    JWTClaimsSet token =
        idTokens.validate(
            tokens.getIDToken(), keys(endpoints), endpoints.issuer(), attempt.nonce());
    Claims claims = new Claims(token.getClaims());
    boolean needsGroups = config.roles().namesGroups() || !teams.ofGroups(_ -> true).isEmpty();
    boolean hasRequiredClaims =
        claims.has(config.nameClaim()) && (claims.has(config.groupsClaim()) || !needsGroups);
    URI userInfo = endpoints.userInfo();
    if (hasRequiredClaims || userInfo == null) {
      return claims;
    }
    Map<String, Object> userInfoClaims =
        json("userinfo", new UserInfoRequest(userInfo, tokens.getAccessToken()).toHTTPRequest());
    if (!token.getSubject().equals(userInfoClaims.get("sub"))) {
      throw LoginException.ofProvider("userinfo: sub does not match the ID token");
    }
    return claims.orElse(new Claims(userInfoClaims));
  }

  /** Not cached: logins are rare, and new or withdrawn keys then take effect immediately. */
  private JWKSet keys(Endpoints endpoints) throws LoginException, InterruptedException {
    try {
      return JWKSet.parse(json("keys", new HTTPRequest(HTTPRequest.Method.GET, endpoints.keys())));
    } catch (ParseException e) {
      throw LoginException.ofProvider("keys: response is not a JWK set");
    }
  }

  private Map<String, Object> json(String operation, HTTPRequest request)
      throws LoginException, InterruptedException {
    HTTPResponse response = channel.send(operation, request);
    if (!response.indicatesSuccess()) {
      throw LoginException.ofProvider(operation + ": status " + response.getStatusCode());
    }
    try {
      return JSONObjectUtils.parse(response.getBody());
    } catch (ParseException e) {
      throw LoginException.ofProvider(operation + ": response is not a JSON object");
    }
  }
}
