package io.heliograph.gateway.api;

import io.heliograph.api.v1.GetSloRequest;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.SloServiceGrpc;

/** The REST routes for service level objectives. */
final class SloPaths {

  private SloPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .unary("/slos", SloServiceGrpc.getListSlosMethod(), SloPaths::list)
        .unary("/slos/{name}", SloServiceGrpc.getGetSloMethod(), SloPaths::get);
  }

  private static ListSlosRequest list(RestRequest request) {
    return ListSlosRequest.newBuilder()
        .setEndUnixNano(request.query().number("end"))
        .setService(request.query().text("service"))
        .setEnvironment(request.query().text("environment"))
        .build();
  }

  private static GetSloRequest get(RestRequest request) {
    return GetSloRequest.newBuilder()
        .setName(request.path("name"))
        .setRange(request.query().range())
        .build();
  }
}
