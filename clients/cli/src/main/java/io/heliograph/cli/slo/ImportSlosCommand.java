package io.heliograph.cli.slo;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.ImportSlosRequest;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.SloFile;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.SloView;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph slos import FILE...}. */
@Command(
    name = "import",
    description =
        "Imports OpenSLO files, replacing SLOs of the same name. Fails if it skips an SLO.")
final class ImportSlosCommand extends ServerCommand {

  @Mixin private final Author author = new Author();

  @Parameters(arity = "1..*", paramLabel = "FILE", description = "OpenSLO file in YAML or JSON")
  private List<Path> files = new ArrayList<>();

  @Option(names = "--dry-run", description = "show the result without saving anything")
  private boolean isDryRun;

  ImportSlosCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() throws IOException {
    ImportSlosRequest.Builder request = ImportSlosRequest.newBuilder().setValidateOnly(isDryRun);
    for (Path file : files) {
      request.addFiles(
          SloFile.newBuilder()
              .setName(file.toString())
              .setContent(ByteString.copyFrom(Files.readAllBytes(file))));
    }
    try (HeliographClient client = server.connect(author.name())) {
      ImportSlosResponse result = client.sloService().importSlos(request.build());
      output.print(result.getSlosList(), page -> page.table(SloView.imports(result.getSlosList())));
      result.getNoticesList().forEach(output.notices()::print);
      result.getErrorsList().forEach(error -> output.notices().print("not imported: " + error));
      if (isDryRun) {
        output.notices().print("dry run; nothing was saved");
      }
      return result.getErrorsCount() == 0 ? ExitStatus.FOUND : ExitStatus.FAILED;
    }
  }
}
