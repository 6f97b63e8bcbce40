package io.heliograph.receiver.redaction;

import io.heliograph.receiver.redaction.words.CardNumberFinder;
import io.heliograph.receiver.redaction.words.CredentialFinders;
import io.heliograph.receiver.redaction.words.FixCredentialFinder;
import io.heliograph.receiver.redaction.words.ParameterFinder;
import io.heliograph.receiver.redaction.words.WordFinder;
import java.util.List;
import java.util.function.Supplier;

/** The rules that mask credentials and card numbers. */
public final class DefaultRules {

  private DefaultRules() {}

  /**
   * Returns the default rules. If two rules match the same text, the first one counts the match.
   */
  public static List<RedactionRule> all() {
    return List.of(
        new RedactionRule(
            "credential-keys", new RedactionRule.CredentialKeys(), RedactionAction.MASK),
        masking("private-keys", CredentialFinders.PrivateKey::new),
        masking("heliograph-tokens", CredentialFinders.HeliographToken::new),
        masking("json-web-tokens", CredentialFinders.JsonWebToken::new),
        masking("bearer-tokens", CredentialFinders.BearerToken::new),
        masking("url-passwords", CredentialFinders.UrlPassword::new),
        masking("credential-parameters", ParameterFinder::new),
        masking("fix-credentials", FixCredentialFinder::new),
        masking("card-numbers", CardNumberFinder::new));
  }

  private static RedactionRule masking(String name, Supplier<WordFinder> finders) {
    return new RedactionRule(name, new RedactionRule.Words(finders), RedactionAction.MASK);
  }
}
