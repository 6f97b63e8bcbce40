package io.heliograph.server.blocking;

import static java.util.Map.entry;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.instrument.ClassFileTransformer;
import java.lang.reflect.AccessFlag;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds a probe to the methods of libraries that wait or do I/O, and to each place where the product
 * takes a lock. Thread-safe.
 */
final class Probes implements ClassFileTransformer {

  static final String GAUGE =
      "io.opentelemetry.sdk.metrics.internal.state.CallbackRegistration.invokeCallback";

  /** The methods that must read only published values, on whichever thread they run. */
  static final Set<String> READERS = Set.of(GAUGE, "io.heliograph.server.StatusReport.of");

  /** Patterns of method names, by class. A future that is complete calls none of them. */
  private static final Map<String, String> LIBRARIES =
      Map.ofEntries(
          entry("java.lang.Thread", "sleep|join"),
          entry("java.util.concurrent.CompletableFuture", "waitingGet|timedGet"),
          entry("java.util.concurrent.FutureTask", "awaitDone"),
          entry("java.util.concurrent.CountDownLatch", "await"),
          entry("java.util.concurrent.Semaphore", "acquire.*"),
          entry("java.util.concurrent.ArrayBlockingQueue", "put|take"),
          entry("java.util.concurrent.LinkedBlockingQueue", "put|take"),
          entry("java.util.concurrent.locks.AbstractQueuedSynchronizer$ConditionObject", "await.*"),
          entry("java.io.FileInputStream", "open"),
          entry("java.io.FileOutputStream", "open"),
          entry("java.io.RandomAccessFile", "open"),
          entry("java.net.InetAddress", "getAddressesFromNameService|getHostFromNameService"),
          entry("sun.nio.ch.FileChannelImpl", "open|read|write|force"),
          entry("sun.nio.ch.NioSocketImpl", "connect|read|write"),
          entry("sun.nio.fs.UnixFileStore", "get.*Space"),
          entry(
              "sun.nio.fs.UnixFileSystemProvider",
              "readAttributes.*|exists|newDirectoryStream|createDirectory|move|implDelete"),
          entry("io.grpc.stub.ClientCalls", "blocking.*"),
          entry(
              "io.opentelemetry.sdk.metrics.internal.state.CallbackRegistration",
              "invokeCallback"));

  private static final Set<String> PRODUCT = ConcurrentHashMap.newKeySet();

  /** The JVM ignores a transformer's exceptions, which would leave a class unchecked. */
  private static final List<AssertionError> FAILURES = new CopyOnWriteArrayList<>();

  private final Set<String> shortLocks = Exemptions.SHORT_LOCKS;
  private final ClassFile files =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(Probes.class.getClassLoader())
                  .cached(ConcurrentHashMap::new)));

  static boolean selects(String type, ProtectionDomain domain) {
    if (!type.startsWith("io.heliograph.")) {
      return LIBRARIES.containsKey(type);
    }
    CodeSource source = domain.getCodeSource();
    // Generated messages and stubs lock only to initialize themselves.
    return source != null
        && !type.startsWith("io.heliograph.api.")
        && !type.startsWith("io.heliograph.testkit.")
        && !source.getLocation().getPath().endsWith("/test-classes/")
        && !source.getLocation().getPath().endsWith("-tests.jar");
  }

  static boolean isOfProduct(String type) {
    return PRODUCT.contains(type);
  }

  static List<AssertionError> failures() {
    return FAILURES;
  }

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader,
      @Nullable String path,
      Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    String type = path == null ? "" : path.replace('/', '.');
    if (!selects(type, domain)) {
      return null;
    }
    try {
      return withProbes(type, files.parse(bytes));
    } catch (RuntimeException | LinkageError e) {
      FAILURES.add(new AssertionError("cannot add probes to " + type, e));
      return null;
    }
  }

  private byte @Nullable [] withProbes(String type, ClassModel model) {
    String pattern = LIBRARIES.get(type);
    if (pattern == null) {
      PRODUCT.add(type);
    }
    boolean probesLocks = pattern == null && !shortLocks.contains(type);
    Predicate<MethodModel> isProbed =
        method ->
            pattern != null
                ? method.methodName().stringValue().matches(pattern)
                : READERS.contains(name(type, method)) || (probesLocks && isSynchronized(method));
    Predicate<MethodModel> isChanged = isProbed.or(method -> probesLocks && hasLock(method));
    if (model.methods().stream().noneMatch(isChanged)) {
      return null;
    }
    return files.transformClass(
        model,
        (builder, element) -> {
          if (element instanceof MethodModel method && isChanged.test(method)) {
            String call =
                pattern == null && isSynchronized(method) ? "synchronized" : name(type, method);
            builder.transformMethod(
                method,
                MethodTransform.transformingCode(
                    new Probing(isProbed.test(method) ? call : null, probesLocks)));
          } else {
            builder.with(element);
          }
        });
  }

  private static String name(String type, MethodModel method) {
    return type + "." + method.methodName().stringValue();
  }

  private static boolean isSynchronized(MethodModel method) {
    return method.flags().has(AccessFlag.SYNCHRONIZED);
  }

  private static boolean hasLock(MethodModel method) {
    return method
        .code()
        .filter(code -> code.elementList().stream().anyMatch(Probes::isLock))
        .isPresent();
  }

  private static boolean isLock(CodeElement element) {
    return switch (element) {
      case MonitorInstruction monitor -> monitor.opcode() == Opcode.MONITORENTER;
      case InvokeInstruction call ->
          call.owner().asInternalName().startsWith("java/util/concurrent/locks/")
              && call.name().stringValue().matches("lock.*|park.*");
      default -> false;
    };
  }

  /**
   * @param atEntry the call to report when the method starts; null for none
   */
  private record Probing(@Nullable String atEntry, boolean probesLocks) implements CodeTransform {

    @Override
    public void atStart(CodeBuilder code) {
      if (atEntry != null) {
        ProbeAgent.emit(code, atEntry);
      }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (probesLocks && isLock(element)) {
        ProbeAgent.emit(code, "a lock");
      }
      code.with(element);
    }
  }
}
