package io.heliograph.server.blocking;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Installs {@link Probes}, and connects them to their listener. */
final class ProbeAgent {

  /** The JDK's classes cannot see the class path, so probes find their listener in this class. */
  private static final ClassDesc HOLDER = ClassDesc.of("java.util.concurrent.HeliographProbes");

  private static final String FIELD = "listener";
  private static final ClassDesc CONSUMER = ClassDesc.of(Consumer.class.getName());

  private ProbeAgent() {}

  /**
   * @param listener gets the name of each probed call before it runs
   */
  static void install(Consumer<String> listener) throws Exception {
    Instrumentation jvm = TestAgent.instrumentation();
    // Loads the listener's classes while loading cannot call it yet.
    listener.accept("");
    defineHolder(jvm).getField(FIELD).set(null, listener);
    jvm.addTransformer(new Probes(), true);
    jvm.retransformClasses(
        Arrays.<Class<?>>stream(jvm.getAllLoadedClasses())
            .filter(type ->
                jvm.isModifiableClass(type)
                    && Probes.selects(type.getName(), type.getProtectionDomain()))
            .toArray(Class<?>[]::new));
  }

  /** Emits a call of the listener. */
  static void emit(CodeBuilder code, String call) {
    code.getstatic(HOLDER, FIELD, CONSUMER)
        .ldc(call)
        .invokeinterface(
            CONSUMER, "accept", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
  }

  private static Class<?> defineHolder(Instrumentation jvm) throws ReflectiveOperationException {
    jvm.redefineModule(
        Object.class.getModule(),
        Set.of(),
        Map.of(),
        Map.of(HOLDER.packageName(), Set.of(ProbeAgent.class.getModule())),
        Set.of(),
        Map.of());
    byte[] bytes =
        ClassFile.of()
            .build(
                HOLDER,
                type ->
                    type.withField(FIELD, CONSUMER, ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC));
    return MethodHandles.privateLookupIn(Callable.class, MethodHandles.lookup()).defineClass(bytes);
  }
}
