package io.heliograph.query.call;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.heliograph.api.text.OutsideScope;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.ThinnedRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds a call's shard warnings, thinned ranges and hidden services to its response, and removes the
 * scan statistics of a scoped call, so that no method can omit them. A response that has no field
 * for warnings, and a look-up that found nothing, fail with UNAVAILABLE while a shard is missing.
 * Follows gRPC's threading rules for a call.
 */
final class ShardWarningsCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {

  private final CallContext context;
  private final CallShards shards;
  private volatile boolean isMarked;

  ShardWarningsCall(ServerCall<ReqT, RespT> call, CallContext context) {
    super(call);
    this.context = context;
    this.shards = context.shards();
  }

  @Override
  public void sendMessage(RespT response) {
    RespT message = context.filter().isSet() ? filtered(response) : response;
    List<Warning> warnings = warnings();
    List<ThinnedRange> thinned = shards.thinned();
    if (warnings.isEmpty() && thinned.isEmpty() && context.caller().isAll()) {
      super.sendMessage(message);
      return;
    }
    List<String> hidden =
        HiddenServices.of(context.request().message(), message, context.caller().services());
    ResponseMarker marker = new ResponseMarker(warnings, thinned, hidden, context.caller().isAll());
    RespT marked = marker.mark(getMethodDescriptor(), message);
    isMarked = isMarked || (marker.hasMarked() && !warnings.isEmpty());
    super.sendMessage(marked);
  }

  /** A search for a service outside the filter finds nothing, as if nothing had happened there. */
  private RespT filtered(RespT response) {
    ServiceScope caller = context.caller().services();
    RespT rows = new FilteredRows(context.filter(), caller).of(response);
    List<Warning> excluded =
        HiddenServices.of(context.request().message(), rows, context.scope().services()).stream()
            .filter(service -> !HiddenServices.hides(caller, service))
            .map(OutsideScope::filterWarning)
            .map(WarningKind.OUTSIDE_SCOPE::warning)
            .toList();
    return excluded.isEmpty()
        ? rows
        : new ResponseMarker(excluded).mark(getMethodDescriptor(), rows);
  }

  private List<Warning> warnings() {
    if (shards.horizons().isEmpty()) {
      return shards.warnings();
    }
    String service = String.valueOf(getMethodDescriptor().getServiceName());
    return Stream.concat(
            shards.warnings().stream(),
            RetentionWarnings.of(service, context.request().message(), shards).stream())
        .toList();
  }

  @Override
  public void close(Status status, Metadata trailers) {
    // A lagging replica may lack the resource, so any warning makes NOT_FOUND uncertain.
    boolean isMisleading =
        status.isOk()
            ? !isMarked && shards.hasMissing()
            : status.getCode() == Status.Code.NOT_FOUND && !shards.warnings().isEmpty();
    if (!isMisleading) {
      super.close(status, trailers);
    } else if (status.isOk()) {
      super.close(
          Status.UNAVAILABLE.withDescription(Warning.join(shards.warnings())), new Metadata());
    } else {
      super.close(
          ApiErrors.notFound(String.valueOf(status.getDescription()), shards.warnings())
              .getStatus(),
          new Metadata());
    }
  }
}
