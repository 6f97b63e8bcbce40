package io.heliograph.cli.query;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.ListServiceGroupsRequest;
import io.heliograph.api.v1.ServiceGroupServiceGrpc;
import io.heliograph.client.HeliographClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** A namespace or team to which the server narrows its responses. */
public record ServiceFilter(boolean isTeam, String name) {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("x-heliograph-filter", Metadata.ASCII_STRING_MARSHALLER);

  public static ServiceFilter namespace(String name) {
    return new ServiceFilter(false, name);
  }

  public static ServiceFilter team(String name) {
    return new ServiceFilter(true, name);
  }

  /**
   * Returns an interceptor that adds this filter to each call. An older server would ignore the
   * header and return all services, so the first call checks that the server knows filters.
   *
   * @param unfiltered the client for that check
   */
  public ClientInterceptor interceptor(HeliographClient unfiltered) {
    Metadata headers = new Metadata();
    headers.put(
        HEADER,
        (isTeam ? "team=" : "namespace=") + URLEncoder.encode(name, StandardCharsets.UTF_8));
    ClientInterceptor attach = MetadataUtils.newAttachHeadersInterceptor(headers);
    return new ClientInterceptor() {
      private volatile boolean isChecked;

      @Override
      public <Q, R> ClientCall<Q, R> interceptCall(
          MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (!isChecked) {
          requireSupport(unfiltered);
          isChecked = true;
        }
        return attach.interceptCall(method, options, next);
      }
    };
  }

  private static void requireSupport(HeliographClient client) {
    try {
      var _ =
          client
              .stub(ServiceGroupServiceGrpc::newBlockingStub)
              .listServiceGroups(ListServiceGroupsRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw e;
      }
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "the server cannot filter by namespace or team; upgrade it, or omit the filter")
          .withCause(e)
          .asRuntimeException();
    }
  }
}
