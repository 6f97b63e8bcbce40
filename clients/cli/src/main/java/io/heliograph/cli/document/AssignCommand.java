package io.heliograph.cli.document;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code heliograph teams assign TEAM DOCUMENT}. */
@Command(name = "assign", description = "Gives a document to a team.")
final class AssignCommand extends ServerCommand {
  @Mixin private final Author author = new Author();

  @Parameters(index = "0", paramLabel = "TEAM", description = "the new owner; '' for none")
  private String team = "";

  @Parameters(
      index = "1",
      paramLabel = "DOCUMENT",
      description = "KIND/NAME, or the name of a dashboard")
  private String document = "";

  AssignCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect(author.name())) {
      GetDocumentResponse stored =
          client
              .documentService()
              .getDocument(
                  GetDocumentRequest.newBuilder()
                      .setKey(new DocumentChoice(document).key())
                      .build());
      ObjectNode json =
          JsonMapper.shared().readValue(stored.getJson(), ObjectNode.class).put("team", team);
      PutDocumentResponse response =
          client
              .documentService()
              .putDocument(
                  PutDocumentRequest.newBuilder()
                      .setKey(stored.getInfo().getKey())
                      .setBaseVersion(stored.getInfo().getVersion())
                      .setJson(json.toString())
                      .build());
      response.getWarningsList().forEach(output.notices()::print);
      DocumentInfo saved = response.getInfo();
      output.print(List.of(saved), page -> page.table(DocumentsCommand.table(List.of(saved))));
      return ExitStatus.FOUND;
    }
  }
}
