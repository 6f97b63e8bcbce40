package io.heliograph.demo.platform;

/** Thrown in the caller when a gRPC call returns an error status. */
public final class RemoteCallException extends OperationFailedException {
  private static final long serialVersionUID = 1;

  RemoteCallException(OperationFailedException failure) {
    super(failure.rpcStatus(), failure.rpcStatus() + ": " + failure.summary(), null);
  }

  @Override
  String rpcStatus() {
    return errorType();
  }
}
