package io.heliograph.server;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Calls the methods listed by gRPC reflection, using JSON. Thread-safe. */
public final class ReflectedGrpc {

  private final Map<String, com.google.protobuf.Descriptors.MethodDescriptor> methods;

  private ReflectedGrpc(Map<String, com.google.protobuf.Descriptors.MethodDescriptor> methods) {
    this.methods = methods;
  }

  /** Queries a server for its services. */
  public static ReflectedGrpc of(Channel server) throws Exception {
    ServerReflectionResponse services =
        reflect(server, ServerReflectionRequest.newBuilder().setListServices("").build());
    Map<String, com.google.protobuf.Descriptors.MethodDescriptor> methods = new LinkedHashMap<>();
    for (var service : services.getListServicesResponse().getServiceList()) {
      for (var method : describe(server, service.getName()).getMethods()) {
        methods.put(service.getName() + "/" + method.getName(), method);
      }
    }
    return new ReflectedGrpc(methods);
  }

  private static ServerReflectionResponse reflect(Channel server, ServerReflectionRequest request) {
    CompletableFuture<ServerReflectionResponse> response = new CompletableFuture<>();
    StreamObserver<ServerReflectionRequest> requests =
        ServerReflectionGrpc.newStub(server)
            .serverReflectionInfo(
                new StreamObserver<>() {
                  @Override
                  public void onNext(ServerReflectionResponse message) {
                    response.complete(message);
                  }

                  @Override
                  public void onError(Throwable error) {
                    response.completeExceptionally(error);
                  }

                  @Override
                  public void onCompleted() {}
                });
    requests.onNext(request);
    requests.onCompleted();
    return response.join();
  }

  private static ServiceDescriptor describe(Channel server, String service) throws Exception {
    Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
    for (ByteString file :
        reflect(
                server,
                ServerReflectionRequest.newBuilder().setFileContainingSymbol(service).build())
            .getFileDescriptorResponse()
            .getFileDescriptorProtoList()) {
      FileDescriptorProto read = FileDescriptorProto.parseFrom(file);
      files.put(read.getName(), read);
    }
    FileDescriptor first = link(files.values().iterator().next(), files);
    return first.findServiceByName(service.substring(service.lastIndexOf('.') + 1));
  }

  private static FileDescriptor link(FileDescriptorProto file, Map<String, FileDescriptorProto> all)
      throws DescriptorValidationException {
    List<FileDescriptor> imported = new ArrayList<>();
    for (String name : file.getDependencyList()) {
      imported.add(link(requireNonNull(all.get(name), name), all));
    }
    return FileDescriptor.buildFrom(file, imported.toArray(FileDescriptor[]::new));
  }

  /** Service and method of each. */
  Iterable<String> names() {
    return methods.keySet();
  }

  /** The request message of a method. */
  DynamicMessage request(String name, String json) throws InvalidProtocolBufferException {
    DynamicMessage.Builder request =
        DynamicMessage.newBuilder(requireNonNull(methods.get(name), name).getInputType());
    JsonFormat.parser().merge(json, request);
    return request.build();
  }

  /** The response messages as JSON, one per line; the last line reports any failure. */
  public Iterator<String> call(Channel server, String name, String json)
      throws InvalidProtocolBufferException {
    var method = Objects.requireNonNull(methods.get(name), name);
    Iterator<DynamicMessage> messages =
        ClientCalls.blockingServerStreamingCall(
            server,
            MethodDescriptor.<DynamicMessage, DynamicMessage>newBuilder()
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(name)
                .setRequestMarshaller(
                    ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(method.getInputType())))
                .setResponseMarshaller(
                    ProtoUtils.marshaller(
                        DynamicMessage.getDefaultInstance(method.getOutputType())))
                .build(),
            CallOptions.DEFAULT,
            request(name, json));
    return new Iterator<>() {
      private boolean hasFailed;

      @Override
      public boolean hasNext() {
        try {
          return !hasFailed && messages.hasNext();
        } catch (StatusRuntimeException e) {
          return true;
        }
      }

      @Override
      public String next() {
        try {
          return JsonFormat.printer().omittingInsignificantWhitespace().print(messages.next());
        } catch (StatusRuntimeException e) {
          hasFailed = true;
          return e.getStatus().getCode() + ": " + e.getStatus().getDescription();
        } catch (InvalidProtocolBufferException e) {
          throw new AssertionError(e);
        }
      }
    };
  }
}
