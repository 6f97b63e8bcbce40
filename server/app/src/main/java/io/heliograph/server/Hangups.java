package io.heliograph.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;

/** Receives SIGHUP, which would otherwise stop the JVM. Thread-safe. */
final class Hangups {
  private static final int SIGHUP = 1;

  private final Semaphore received = new Semaphore(0);

  private Hangups() {}

  static Hangups listen() {
    Hangups hangups = new Hangups();
    try {
      hangups.install();
    } catch (Throwable e) {
      // A method handle declares Throwable. The expected cause is the JVM option -Xrs.
      LoggerFactory.getLogger(Hangups.class).warn("cannot handle SIGHUP; it will not reload", e);
    }
    return hangups;
  }

  /** Waits for a signal. All that arrived since the last call count as one. */
  void await() throws InterruptedException {
    received.acquire();
    received.drainPermits();
  }

  /** Uses reflection, because javac's warning about sun.misc.Signal cannot be suppressed. */
  private void install() throws Throwable {
    Class<?> signalType = Class.forName("sun.misc.Signal");
    Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
    MethodHandle release =
        MethodHandles.lookup().bind(received, "release", MethodType.methodType(void.class));
    Object handler =
        MethodHandleProxies.asInterfaceInstance(
            handlerType, MethodHandles.dropArguments(release, 0, signalType));
    Object signal = signalType.getConstructor(String.class).newInstance("HUP");
    Method handle = signalType.getMethod("handle", signalType, handlerType);
    if (handlerType.getField("SIG_IGN").get(null).equals(handle.invoke(null, signal, handler))) {
      stopIgnoring();
      handle.invoke(null, signal, handler);
    }
  }

  /**
   * The launcher and nohup start the JVM with SIGHUP ignored, and the JVM then refuses to handle
   * it. Restoring the default action would let a signal end the process until the handler is
   * installed. So the harmless getpid serves as the handler for that moment.
   */
  @SuppressWarnings("restricted") // The launcher enables native access.
  private static void stopIgnoring() throws Throwable {
    Linker linker = Linker.nativeLinker();
    SymbolLookup libc = linker.defaultLookup();
    linker
        .downcallHandle(
            libc.findOrThrow("signal"), FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS))
        .invoke(SIGHUP, libc.findOrThrow("getpid"));
  }
}
