package io.heliograph.cli.tool;

import io.heliograph.api.v1.ClockServiceGrpc;
import io.heliograph.api.v1.ListClockOffsetsRequest;
import io.heliograph.api.v1.ListClockOffsetsResponse;
import io.heliograph.cli.view.ClockTables;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tool for clock offsets. */
record ClockTools(HeliographClient client) {

  List<Tool> all() {
    return List.of(
        new Tool(
            "list_clock_offsets",
            "List clock offsets",
            """
            Bounds the offset between the clocks of hosts that call each other, worst first. Use it \
            before trusting a time between spans on different hosts, or if a child starts before \
            its parent. Such a time appears longer by the offset, peer minus host.\
            """,
            new Schema(ListClockOffsetsRequest.getDescriptor())
                .field("host", "Only the pairs of this host.")
                .field("peer", "With host: only this pair, also through other hosts.")
                .field("environment")
                .range("15m")
                .limit(50, 1_000, "Pairs of hosts."),
            this::respond));
  }

  private void respond(ToolArguments arguments, BoundedPage page) {
    ListClockOffsetsResponse response =
        client
            .stub(ClockServiceGrpc::newBlockingStub)
            .listClockOffsets(arguments.fill(ListClockOffsetsRequest.newBuilder()).build());
    ClockTables.print(response, page);

    if (response.getCallsWithoutHost() > 0) {
      page.note(ClockTables.unused(response));
    }
  }
}
