package io.heliograph.cli;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.GetUsageRequest;
import io.heliograph.api.v1.GetUsageResponse;
import io.heliograph.api.v1.PreviewRetentionRequest;
import io.heliograph.api.v1.PreviewRetentionResponse;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.UsageTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code heliograph usage}. */
@Command(
    name = "usage",
    description =
        "Shows disk usage by service, operation, log pattern and metric, and the projected size.")
final class UsageCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of rows per table (default: 10)")
  private int limit = 10;

  UsageCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    GetUsageRequest request =
        GetUsageRequest.newBuilder().setRange(range.range()).setLimit(limit).build();
    try (HeliographClient client = server.connect()) {
      GetUsageResponse usage = client.stub(AdminServiceGrpc::newBlockingStub).getUsage(request);
      PreviewRetentionResponse projection = projection(client);
      output.print(List.of(usage, projection), page -> UsageTables.print(usage, projection, page));
      usage.getEstimatesList().forEach(output.notices()::print);
      return output.found(usage.getServicesCount(), "no data in the time range");
    }
  }

  /** A preview fails if any data is unreadable, which must not hide the usage. */
  private PreviewRetentionResponse projection(HeliographClient client) {
    try {
      return client
          .stub(RetentionServiceGrpc::newBlockingStub)
          .previewRetention(PreviewRetentionRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      output.notices().print("no projected size: " + e.getStatus().getDescription());
      return PreviewRetentionResponse.getDefaultInstance();
    }
  }
}
