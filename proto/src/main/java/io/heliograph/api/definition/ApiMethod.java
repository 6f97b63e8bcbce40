package io.heliograph.api.definition;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.heliograph.api.v1.Common;
import io.heliograph.api.v1.HttpRoute;
import io.heliograph.api.v1.RpcPermission;
import java.util.Optional;

/**
 * One RPC of the native API.
 *
 * @param definition its declaration, with the options
 * @param call the descriptor with which gRPC calls it
 */
public record ApiMethod(
    Descriptors.MethodDescriptor definition, MethodDescriptor<Message, Message> call) {

  /** {@code PERMISSION_UNSPECIFIED} if the RPC declares none. */
  public RpcPermission permission() {
    return definition.getOptions().getExtension(Common.permission);
  }

  /** Whether a caller who is restricted to some services may call the RPC. */
  public boolean supportsScopes() {
    return definition.getOptions().getExtension(Common.supportsScopes);
  }

  /** The declaration of the short form; empty if the RPC has none. */
  public Optional<HttpRoute> http() {
    return definition.getOptions().hasExtension(Common.http)
        ? Optional.of(definition.getOptions().getExtension(Common.http))
        : Optional.empty();
  }

  /** A builder of the generated class of the request. */
  public Message.Builder newRequest() {
    var requests = (MethodDescriptor.PrototypeMarshaller<Message>) call.getRequestMarshaller();
    return requireNonNull(requests.getMessagePrototype()).newBuilderForType();
  }
}
