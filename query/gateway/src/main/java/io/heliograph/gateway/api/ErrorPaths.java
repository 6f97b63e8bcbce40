package io.heliograph.gateway.api;

import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.query.call.ApiErrors;

/** The REST routes for error groups. */
final class ErrorPaths {

  private ErrorPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .unary("/errors", ErrorServiceGrpc.getListErrorGroupsMethod(), ErrorPaths::list)
        .unary("/errors/{id}", ErrorServiceGrpc.getGetErrorGroupMethod(), ErrorPaths::get);
  }

  private static ListErrorGroupsRequest list(RestRequest request) {
    return ListErrorGroupsRequest.newBuilder()
        .setRange(request.query().range())
        .setService(request.query().text("service"))
        .setEnvironment(request.query().text("environment"))
        .setText(request.query().text("text"))
        .addAllStatus(request.query().texts("status").stream().map(ErrorPaths::status).toList())
        .setSinceDeploy(request.query().flag("since_deploy"))
        .setVersion(request.query().text("version"))
        .setOnlyNew(request.query().flag("only_new"))
        .setSteps(request.query().count("steps"))
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetErrorGroupRequest get(RestRequest request) {
    return GetErrorGroupRequest.newBuilder()
        .setId(request.path("id"))
        .setRange(request.query().range())
        .setService(request.query().text("service"))
        .setEnvironment(request.query().text("environment"))
        .setSteps(request.query().count("steps"))
        .build();
  }

  private static ErrorStatus status(String text) {
    return switch (text) {
      case "open" -> ErrorStatus.ERROR_STATUS_OPEN;
      case "regressed" -> ErrorStatus.ERROR_STATUS_REGRESSED;
      case "resolved" -> ErrorStatus.ERROR_STATUS_RESOLVED;
      case "ignored" -> ErrorStatus.ERROR_STATUS_IGNORED;
      default ->
          throw ApiErrors.invalid(
              "status", "'" + text + "' (expected: open, regressed, resolved or ignored)");
    };
  }
}
