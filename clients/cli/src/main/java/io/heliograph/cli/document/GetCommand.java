package io.heliograph.cli.document;

import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code heliograph documents get DOCUMENT}. */
@Command(name = "get", description = "Prints a document's JSON exactly as stored.")
final class GetCommand extends ServerCommand {

  @Mixin private final DocumentChoice choice = new DocumentChoice();

  @Option(
      names = "--version",
      paramLabel = "N",
      description = "print an earlier version (see versions)")
  private long version;

  GetCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    GetDocumentRequest request =
        GetDocumentRequest.newBuilder().setKey(choice.key()).setVersion(version).build();
    try (HeliographClient client = server.connect()) {
      GetDocumentResponse response = client.documentService().getDocument(request);
      if (response.getInfo().getDeleted()) {
        output.notices().print("the document was deleted in this version");
        return ExitStatus.NOT_FOUND;
      }
      output.line(response.getJson());
      output.flush();
      return ExitStatus.FOUND;
    }
  }
}
