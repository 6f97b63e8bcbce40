package io.heliograph.access.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdTokensTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String CLIENT = "heliograph";
  private static final String ISSUER = "https://127.0.0.1";

  private static ECKey key;

  @BeforeAll
  static void generateKey() throws JOSEException {
    key = new ECKeyGenerator(Curve.P_256).keyID("default").generate();
  }

  /** Validates a correct token after an edit. */
  private static JWTClaimsSet validate(UnaryOperator<JWTClaimsSet.Builder> edit) throws Exception {
    JWTClaimsSet.Builder correct =
        new JWTClaimsSet.Builder()
            .issuer(ISSUER)
            .audience(CLIENT)
            .subject("ada")
            .claim("nonce", "n")
            .issueTime(Date.from(NOW))
            .expirationTime(Date.from(NOW));
    String token = MockProvider.sign(edit.apply(correct).build(), key, JWSAlgorithm.ES256);
    return new IdTokens(CLIENT, InstantSource.fixed(NOW))
        .validate(SignedJWT.parse(token), new JWKSet(key), new Issuer(ISSUER), new Nonce("n"));
  }

  @ParameterizedTest
  @CsvSource({
    "iss, https://127.0.0.1/other",
    "aud, other",
    "azp, other",
    "nonce, other",
    "nonce,",
    "sub, ''",
    "sub,",
    "exp,",
    "iat,"
  })
  void token_with_a_wrong_or_missing_claim_is_rejected(String claim, @Nullable String value) {
    assertThatThrownBy(() -> validate(token -> token.claim(claim, value)))
        .hasMessageStartingWith("ID token: " + claim);
  }

  @Test
  void token_for_several_clients_must_be_issued_to_this_one() throws Exception {
    List<String> both = List.of(CLIENT, "other");

    assertThat(validate(token -> token.audience(both).claim("azp", CLIENT)).getSubject())
        .isEqualTo("ada");
    assertThatThrownBy(() -> validate(token -> token.audience(both)))
        .hasMessage("ID token: azp is not this client");
  }
}
