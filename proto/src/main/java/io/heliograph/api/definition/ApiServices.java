package io.heliograph.api.definition;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** All services in {@code proto/heliograph}. A new service needs no registration here. */
public final class ApiServices {

  /** Written by protoc during the build; see proto/pom.xml. */
  private static final String DESCRIPTOR_SET = "/META-INF/heliograph/api.binpb";

  private static final String PACKAGE = "heliograph.v1";

  private static final List<ApiMethod> METHODS = findMethods();

  private ApiServices() {}

  /** Sorted by name. */
  public static List<ServiceDescriptor> services() {
    return METHODS.stream().map(method -> method.definition().getService()).distinct().toList();
  }

  /** Sorted by service, and then in the order of their declaration. */
  public static List<ApiMethod> methods() {
    return METHODS;
  }

  /** Reads the API's files and their imports. Unlike the generated classes, they have comments. */
  static List<FileDescriptorProto> readFiles() {
    try (InputStream bytes = ApiServices.class.getResourceAsStream(DESCRIPTOR_SET)) {
      if (bytes == null) {
        throw new IllegalStateException(
            DESCRIPTOR_SET + " is not on the class path; rebuild the module proto");
      }
      return FileDescriptorSet.parseFrom(bytes).getFileList();
    } catch (IOException e) {
      throw new UncheckedIOException("failed to read " + DESCRIPTOR_SET, e);
    }
  }

  private static List<ApiMethod> findMethods() {
    List<ApiMethod> methods = new ArrayList<>();
    for (FileDescriptorProto file : readFiles()) {
      if (file.getPackage().equals(PACKAGE)) {
        for (ServiceDescriptorProto service : file.getServiceList()) {
          generated(file, service).getMethods().forEach(call -> methods.add(method(call)));
        }
      }
    }
    methods.sort(Comparator.comparing(method -> method.definition().getService().getName()));
    return List.copyOf(methods);
  }

  private static io.grpc.ServiceDescriptor generated(
      FileDescriptorProto file, ServiceDescriptorProto service) {
    String name = file.getOptions().getJavaPackage() + "." + service.getName() + "Grpc";
    try {
      return (io.grpc.ServiceDescriptor)
          requireNonNull(Class.forName(name).getMethod("getServiceDescriptor").invoke(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("failed to load " + name + "; rebuild the module proto", e);
    }
  }

  @SuppressWarnings("unchecked") // every API method takes and returns protobuf messages
  private static ApiMethod method(MethodDescriptor<?, ?> call) {
    var schema = (ProtoMethodDescriptorSupplier) requireNonNull(call.getSchemaDescriptor());
    return new ApiMethod(schema.getMethodDescriptor(), (MethodDescriptor<Message, Message>) call);
  }
}
