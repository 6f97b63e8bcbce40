package io.heliograph.server;

import io.heliograph.server.blocking.TestAgent;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes a rare race frequent. A Netty buffer that grows first points to new memory, and then copies
 * its bytes there. Another thread that sends a slice of it in between sends whatever that memory
 * held before. This pauses the growing thread at that point, as the scheduler may at any time, so
 * correct code cannot notice it. Thread-safe.
 */
public final class SlowBufferGrowth implements ClassFileTransformer, AutoCloseable {

  private static final String ALLOCATOR = "io.netty.buffer.AdaptivePoolingAllocator";
  private static final long PAUSE_NANOS = Duration.ofMillis(2).toNanos();
  private static final AtomicLong PAUSES = new AtomicLong();

  private final Instrumentation jvm;
  private final Class<?> allocator;

  private SlowBufferGrowth(Instrumentation jvm, Class<?> allocator) {
    this.jvm = jvm;
    this.allocator = allocator;
  }

  static SlowBufferGrowth install() throws Exception {
    SlowBufferGrowth growth =
        new SlowBufferGrowth(TestAgent.instrumentation(), Class.forName(ALLOCATOR));
    PAUSES.set(0);
    growth.jvm.addTransformer(growth, true);
    growth.jvm.retransformClasses(growth.allocator);
    return growth;
  }

  /** Called by the allocator. Only the threads that encode responses pause. */
  public static void pause() {
    if (Thread.currentThread().getName().startsWith("query-http-")) {
      PAUSES.incrementAndGet();
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  long pauses() {
    return PAUSES.get();
  }

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader, String path, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    if (!allocator.equals(redefined)) {
      return null;
    }
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(bytes),
            ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString("reallocate"),
                SlowBufferGrowth::pauseBeforeReturn));
  }

  private static void pauseBeforeReturn(CodeBuilder code, CodeElement element) {
    if (element instanceof ReturnInstruction) {
      code.invokestatic(
          ClassDesc.of(SlowBufferGrowth.class.getName()), "pause", ConstantDescs.MTD_void);
    }
    code.with(element);
  }

  @Override
  public void close() throws UnmodifiableClassException {
    jvm.removeTransformer(this);
    jvm.retransformClasses(allocator);
  }
}
