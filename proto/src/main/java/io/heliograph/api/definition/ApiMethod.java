package io.heliograph.api.definition;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.heliograph.api.v1.Common;
import io.heliograph.api.v1.RpcPermission;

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
}
