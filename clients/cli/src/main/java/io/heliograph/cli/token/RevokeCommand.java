package io.heliograph.cli.token;

import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.RevokeTokenResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.ServerOptions;
import io.heliograph.client.HeliographClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph tokens revoke ID}. */
@Command(name = "revoke", description = "Revokes a token and its sessions immediately.")
final class RevokeCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ServerOptions server;

  @Parameters(paramLabel = "ID", description = "token ID, as listed by heliograph tokens")
  private String id = "";

  RevokeCommand(Environment environment) {
    this.server = new ServerOptions(environment);
  }

  @Override
  public Integer call() {
    // Do not send a secret as the ID: it would appear in the response and the audit log.
    if (id.startsWith("hg_")) {
      throw new ParameterException(
          spec.commandLine(),
          "ID: this is a token's secret (expected: its ID, the part between the first two underscores)");
    }
    try (HeliographClient client = server.connect()) {
      RevokeTokenResponse response =
          client.accessService().revokeToken(RevokeTokenRequest.newBuilder().setId(id).build());
      Notices notices = new Notices(spec.commandLine().getErr());
      notices.print("token " + id + " is revoked");
      response.getWarningsList().forEach(notices::print);
      return ExitStatus.FOUND;
    }
  }
}
