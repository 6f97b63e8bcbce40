package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.cli.option.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Picocli replaces an unknown variable in a help text with "null", unless it is escaped. */
class HelpTest {

  private final CommandLine cli = HeliographCli.commandLine(Environment.ofProcess());

  @Test
  void help_of_secrets_shows_the_syntax_of_a_reference() {
    assertThat(cli.getSubcommands())
        .hasEntrySatisfying(
            "secrets",
            secrets ->
                assertThat(secrets.getUsageMessage().replaceAll("\\s", ""))
                    .contains("${secret:NAME}"));
  }

  @Test
  void argument_that_the_locale_has_garbled_is_rejected() {
    List<String> garbled = List.of("logs", "Z\uFFFD\uFFFDrich");

    assertThatThrownBy(() -> HeliographCli.requireDecoded(garbled, "ANSI_X3.4-1968", cli))
        .hasMessageContaining("set LC_ALL");
    HeliographCli.requireDecoded(garbled, "UTF-8", cli);
  }

  @Test
  void no_help_has_an_unknown_variable() {
    assertThat(helpTexts(cli)).noneMatch(text -> text.matches("(?s).*\\bnull\\b.*"));
  }

  private static Stream<String> helpTexts(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getUsageMessage()),
        command.getSubcommands().values().stream().flatMap(HelpTest::helpTexts));
  }
}
