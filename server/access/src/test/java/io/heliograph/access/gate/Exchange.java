package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.access.TestRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP request that has gone through a gate.
 *
 * @param passedOn the headers that the route received; empty if the request did not reach it
 */
record Exchange(
    ServiceRequestContext context,
    Optional<RequestHeaders> passedOn,
    AggregatedHttpResponse response) {

  /** The route responds with 200. See {@link TestRequests#headers} for the notation. */
  static Exchange through(DecoratingHttpServiceFunction gate, String line, String... headers)
      throws Exception {
    ServiceRequestContext context = TestRequests.context(line, headers);
    List<RequestHeaders> received = new ArrayList<>();
    HttpService route =
        (_, request) -> {
          assertThat(context.request().headers()).isEqualTo(request.headers());
          received.add(request.headers());
          return HttpResponse.of(HttpStatus.OK);
        };
    AggregatedHttpResponse response =
        gate.serve(route, context, context.request()).aggregate().join();
    return new Exchange(context, received.stream().findFirst(), response);
  }

  boolean isAdmitted() {
    return passedOn.isPresent() && status() == 200;
  }

  int status() {
    return response.status().code();
  }

  String body() {
    return response.contentUtf8();
  }

  /** The values of a header, as the route received them. */
  List<String> passedOn(String header) {
    return passedOn.orElseThrow().getAll(header);
  }

  /** Ends the request as the server does, and waits for the listeners of its log. */
  void complete(HttpStatus status) {
    context.logBuilder().endRequest();
    context.logBuilder().responseHeaders(ResponseHeaders.of(status));
    context.logBuilder().endResponse();
    context.eventLoop().submit(() -> {}).syncUninterruptibly();
  }
}
