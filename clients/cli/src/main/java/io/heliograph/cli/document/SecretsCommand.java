package io.heliograph.cli.document;

import io.heliograph.api.v1.DeleteSecretRequest;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code heliograph secrets}. */
@Command(
    name = "secrets",
    description =
        "Lists the secrets that settings can reference as $${secret:NAME}, or sets or deletes one.")
public final class SecretsCommand extends ServerCommand {

  @Mixin private final Author author = new Author();

  @Option(
      names = "--put",
      paramLabel = "NAME",
      description = "create or update this secret; the value is read from standard input")
  private String nameToPut = "";

  @Option(names = "--delete", paramLabel = "NAME", description = "delete this secret")
  private String nameToDelete = "";

  public SecretsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() throws IOException {
    try (HeliographClient client = server.connect(author.name())) {
      if (!nameToPut.isEmpty()) {
        String value = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
        var _ =
            client
                .secretService()
                .putSecret(
                    PutSecretRequest.newBuilder().setName(nameToPut).setValue(value).build());
      }
      if (!nameToDelete.isEmpty()) {
        client
            .secretService()
            .deleteSecret(DeleteSecretRequest.newBuilder().setName(nameToDelete).build())
            .getWarningsList()
            .forEach(output.notices()::print);
      }
      return nameToPut.isEmpty() && nameToDelete.isEmpty() ? list(client) : ExitStatus.FOUND;
    }
  }

  private int list(HeliographClient client) {
    List<DocumentInfo> secrets = client.secrets().getSecretsList();
    output.print(secrets, page -> page.table(table(secrets)));
    return output.found(secrets.size(), "no secrets");
  }

  private static Table table(List<DocumentInfo> secrets) {
    Table table = new Table("SECRET", "CHANGED, UTC", "~BY");
    for (DocumentInfo secret : secrets) {
      table.row(
          secret.getKey().getName(),
          Formats.timeSeconds(secret.getChangedUnixNano()),
          Formats.printable(secret.getPrincipal()));
    }
    return table;
  }
}
