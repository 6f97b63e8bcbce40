package io.heliograph.packaging;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.license.Expression;
import org.cyclonedx.util.LicenseResolver;

/** Maps licences to SPDX identifiers where possible, and otherwise keeps the declared names. */
final class Licenses {

  /** Heliograph's licence. */
  static final Declared OWN = new Declared("Apache-2.0", "");

  /** A cache, because the resolver rereads its lists on every lookup. */
  private static final Map<String, Optional<String>> identifiers = new ConcurrentHashMap<>();

  private Licenses() {}

  /** A licence as its author declared it. The URL may be empty. */
  record Declared(String name, String url) {}

  static LicenseChoice named(List<Declared> declared) {
    LicenseChoice choice = new LicenseChoice();
    for (Declared one : declared) {
      License license = new License();
      identifier(one.name())
          .or(() -> identifier(one.url()))
          .ifPresentOrElse(license::setId, () -> license.setName(one.name()));
      if (one.url().matches("https?://\\S+")) {
        license.setUrl(one.url());
      }
      choice.addLicense(license);
    }
    return choice;
  }

  /** Converts an SPDX expression, which may be a single identifier. */
  static LicenseChoice expression(String text) {
    if (!text.matches(".* (AND|OR|WITH) .*")) {
      return named(List.of(new Declared(text, "")));
    }
    LicenseChoice choice = new LicenseChoice();
    choice.addExpression(new Expression(text));
    return choice;
  }

  private static Optional<String> identifier(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return identifiers.computeIfAbsent(
        text,
        key ->
            Optional.ofNullable(LicenseResolver.resolve(key, false))
                .map(LicenseChoice::getItems)
                .filter(licenses -> licenses.size() == 1)
                .map(licenses -> licenses.getFirst().getLicense())
                .map(License::getId));
  }
}
