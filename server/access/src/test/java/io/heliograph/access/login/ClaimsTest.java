package io.heliograph.access.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "groups | {'groups': 'a'}",
        "groups | {'groups': ['a', 1, null, ['b'], {'c': 'd'}]}",
        "realm_access.roles | {'realm_access': {'roles': ['a']}}",
        "resource_access.my.app.roles | {'resource_access': {'my': {}, 'my.app': {'roles': 'a'}}}",
        "https://example.com/groups | {'https://example.com/groups': ['a']}",
      })
  void claim_is_a_string_or_a_list_and_may_be_nested(String claim, String json)
      throws ParseException {
    assertThat(claims(json).strings(claim)).containsExactly("a");
    assertThat(claims(json).has(claim + ".more")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "'false'", "'False'", "0"})
  void unverified_email_is_neither_name_nor_group(String mark)
      throws ParseException, LoginException {
    Claims marked = claims("{'sub': 's', 'email_verified': " + mark + "}");
    Claims named = claims("{'email': 'a@example.com', 'email_verified': true}");

    for (Claims both : new Claims[] {marked.orElse(named), named.orElse(marked)}) {
      assertThatThrownBy(() -> both.principal("email")).hasMessageContaining("not verified");
      assertThat(both.strings("email")).isEmpty();
      assertThat(both.principal("sub")).isEqualTo("s");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a@example.com, a@example.com",
    "Équipe 7, Équipe 7",
    "token:ci, person:token:ci",
    "file:admin.token, person:file:admin.token",
    "person:token:ci, person:person:token:ci",
    "token：ci, person:token：ci",
  })
  void user_cannot_have_the_name_of_a_machine(String name, String principal) throws LoginException {
    assertThat(new Claims(Map.of("name", name)).principal("name")).isEqualTo(principal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "''",
        "' a'",
        "'a '",
        "'a\\nb'",
        "'a\\u200bb'",
        "'\\ud800'",
        "7",
        "null",
        "['a', 'b']"
      })
  void claim_that_is_not_one_visible_name_is_rejected(String value) throws ParseException {
    Claims claims = claims("{'name': " + value + "}");

    assertThatThrownBy(() -> claims.principal("name")).isInstanceOf(LoginException.class);
  }

  @Test
  void name_has_at_most_200_characters() throws LoginException {
    assertThat(new Claims(Map.of("name", "a".repeat(200))).principal("name")).hasSize(200);
    assertThatThrownBy(() -> new Claims(Map.of("name", ":".repeat(200))).principal("name"))
        .isInstanceOf(LoginException.class);
  }

  private static Claims claims(String json) throws ParseException {
    return new Claims(JSONObjectUtils.parse(json.replace('\'', '"')));
  }
}
