package io.heliograph.access.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Validates ID tokens according to section 3.1.3.7 of OpenID Connect Core. Thread-safe. */
final class IdTokens {

  private static final Duration SKEW = Duration.ofSeconds(60);

  /** Only asymmetric signatures: the shared client secret does not authenticate the provider. */
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.PS384,
          JWSAlgorithm.PS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  private final String clientId;
  private final InstantSource clock;

  IdTokens(String clientId, InstantSource clock) {
    this.clientId = clientId;
    this.clock = clock;
  }

  JWTClaimsSet validate(JWT token, JWKSet keys, Issuer issuer, Nonce nonce) throws LoginException {
    JWTClaimsSet claims = verifySignature(token, keys);
    List<String> audience = claims.getAudience();
    Object party = claims.getClaim("azp");
    require(
        issuer.getValue().equals(claims.getIssuer()), "iss does not match the configured issuer");
    require(audience.contains(clientId), "aud does not include this client");
    require(
        party == null ? audience.size() == 1 : party.equals(clientId), "azp is not this client");
    require(nonce.getValue().equals(claims.getClaim("nonce")), "nonce does not match this login");
    require(claims.getSubject() != null && !claims.getSubject().isEmpty(), "sub is missing");
    checkTimes(claims);
    return claims;
  }

  private static JWTClaimsSet verifySignature(JWT token, JWKSet keys) throws LoginException {
    if (!(token instanceof SignedJWT signed)
        || !ALGORITHMS.contains(signed.getHeader().getAlgorithm())) {
      throw LoginException.ofProvider(
          "ID token: unsupported algorithm (expected: RS, PS or ES 256 to 512, not encrypted)");
    }
    DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    processor.setJWSKeySelector(
        new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(keys)));
    // Nimbus's verifier of ID tokens reads the system's clock and repeats the nonce in its errors.
    processor.setJWTClaimsSetVerifier(null);
    try {
      return processor.process(signed, null);
    } catch (BadJOSEException | JOSEException e) {
      throw LoginException.ofProvider(
          "ID token: not a JWT with a valid signature from one of the provider keys");
    }
  }

  private void checkTimes(JWTClaimsSet claims) throws LoginException {
    Instant earliest = clock.instant().minus(SKEW);
    Instant latest = clock.instant().plus(SKEW);
    require(claims.getExpirationTime() != null, "exp is missing");
    require(claims.getIssueTime() != null, "iat is missing");
    require(claims.getExpirationTime().toInstant().isAfter(earliest), "exp is in the past");
    require(!claims.getIssueTime().toInstant().isAfter(latest), "iat is in the future");
    require(
        claims.getNotBeforeTime() == null || !claims.getNotBeforeTime().toInstant().isAfter(latest),
        "nbf is in the future");
  }

  private static void require(boolean condition, String error) throws LoginException {
    if (!condition) {
      throw LoginException.ofProvider("ID token: " + error);
    }
  }
}
