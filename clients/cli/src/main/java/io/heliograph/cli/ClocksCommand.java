package io.heliograph.cli;

import io.heliograph.api.v1.ClockServiceGrpc;
import io.heliograph.api.v1.ListClockOffsetsRequest;
import io.heliograph.api.v1.ListClockOffsetsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.ClockTables;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph clocks [HOST [PEER]]}. */
@Command(
    name = "clocks",
    description = "Bounds the clock offsets of hosts that call each other (default: last 15m).")
final class ClocksCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);

  @Parameters(index = "0", arity = "0..1", paramLabel = "HOST", description = "only this host")
  private String host = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PEER",
      description = "only this pair, also through other hosts")
  private String peer = "";

  @Option(names = "--windows", description = "show the bounds over time")
  private boolean showsWindows;

  @Option(names = "--environment", paramLabel = "NAME", description = "exclude other environments")
  private String deployment = "";

  ClocksCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      return print(
          client
              .stub(ClockServiceGrpc::newBlockingStub)
              .listClockOffsets(
                  ListClockOffsetsRequest.newBuilder()
                      .setRange(range.range())
                      .setHost(host)
                      .setPeer(peer)
                      .setWithWindows(showsWindows)
                      .setEnvironment(deployment)
                      .setLimit(limit.given())
                      .build()));
    }
  }

  private int print(ListClockOffsetsResponse response) {
    output.printList(
        response.getOffsetsList(),
        response.getTotalCount(),
        page -> ClockTables.print(response, page));
    if (response.getCallsWithoutHost() > 0) {
      output.notices().print(ClockTables.unused(response));
    }

    return output.found(response.getOffsetsCount(), "no calls between hosts in the time range");
  }
}
