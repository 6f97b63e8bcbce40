package io.heliograph.objectstore.s3;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Adobe's S3Mock in this JVM, on loopback. It checks whether a key exists and then writes, which is
 * not atomic. It is reached by reflection, so that the test-jar needs none of its classes.
 */
final class S3Mock implements AutoCloseable {

  private static final String PACKAGE = "com.adobe.testing.s3mock.";

  private final Object application;
  private final int port;

  private S3Mock(Object application, int port) {
    this.application = application;
    this.port = port;
  }

  static S3Mock start(Path directory) throws ReflectiveOperationException {
    System.setProperty(LocalS3.NO_METADATA_PROPERTY, "true");
    String[] arguments = {
      "--server.address=127.0.0.1",
      "--server.port=0",
      "--server.ssl.enabled=false",
      "--server.shutdown=immediate",
      "--spring.main.sources=classpath:s3mock-on-loopback.xml",
      "--spring.main.allow-bean-definition-overriding=true",
      "--" + PACKAGE + "store.root=" + directory,
      "--" + PACKAGE + "store.retain-files-on-exit=true",
      "--" + PACKAGE + "store.initial-buckets=" + LocalS3.BUCKET
    };
    Class<?> type = Class.forName(PACKAGE + "S3MockApplication");
    Object application =
        type.getMethod("start", Map.class, String[].class)
            .invoke(null, new HashMap<>(Map.of("silent", true)), arguments);
    return new S3Mock(application, (int) type.getMethod("getPort").invoke(application));
  }

  String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  /** The monitor that a write takes after it has found its key free. */
  Object writeLock() throws ReflectiveOperationException {
    Field field = application.getClass().getDeclaredField("context");
    field.setAccessible(true);
    Object context = field.get(application);
    return context
        .getClass()
        .getMethod("getBean", Class.class)
        .invoke(context, Class.forName(PACKAGE + "store.BucketStore"));
  }

  /** How many writes wait for {@link #writeLock}. */
  long waitingWrites() {
    return Thread.getAllStackTraces().values().stream()
        .filter(stack -> stack.length > 0 && stack[0].getMethodName().equals("addKeyToBucket"))
        .count();
  }

  @Override
  public void close() throws ReflectiveOperationException {
    application.getClass().getMethod("stop").invoke(application);
  }
}
