package io.heliograph.query;

import io.grpc.Status;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.document.DocumentCheck;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Rejects a rule with the hint {@code extrapolate=true} during an upgrade. A leader of release
 * 064b7a6 could not evaluate it, so it would never fire. Thread-safe.
 */
record WeightedRuleCheck(BooleanSupplier isSupported) implements DocumentCheck {
  private static final Pattern HINT = Pattern.compile("[(,]\\s*extrapolate\\s*=\\s*true");

  @Override
  public void check(String tenant, DocumentKey key, Optional<String> json) {
    if (json.isPresent()
        && !isSupported.getAsBoolean()
        && HINT.matcher(queries(key, json.get())).find()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "a server of an older release cannot evaluate the hint extrapolate=true in "
                  + key
                  + "; upgrade all servers, or remove the hint")
          .asRuntimeException();
    }
  }

  private static String queries(DocumentKey key, String json) {
    try {
      return switch (key.kind()) {
        case AlertDocuments.RULE -> AlertDocuments.rule(json).getExpression();
        case AlertDocuments.RULE_FILE -> AlertDocuments.ruleFile(json).getText();
        default -> "";
      };
    } catch (IllegalArgumentException e) {
      // Another check reports an invalid document.
      return "";
    }
  }
}
