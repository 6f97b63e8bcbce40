package io.heliograph.bench.process;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** The heap allocations of another JVM, as it reports them. Confined to one thread. */
public final class Allocations implements AutoCloseable {

  private final JMXConnector connector;

  private Allocations(JMXConnector connector) {
    this.connector = connector;
  }

  /** Connects to a process that is a JVM. */
  @SuppressWarnings("BanJNDI") // The address belongs to a process that the benchmark started.
  public static Allocations of(MeasuredProcess process) throws IOException {
    try {
      VirtualMachine machine = VirtualMachine.attach("" + process.pid());
      try {
        String address = machine.startLocalManagementAgent();
        return new Allocations(JMXConnectorFactory.connect(new JMXServiceURL(address)));
      } finally {
        machine.detach();
      }
    } catch (AttachNotSupportedException e) {
      throw new IOException(e);
    }
  }

  /** Bytes that all threads have allocated since the JVM's start. */
  public long bytes() throws IOException {
    try {
      return (long)
          connector
              .getMBeanServerConnection()
              .getAttribute(
                  new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME),
                  "TotalThreadAllocatedBytes");
    } catch (JMException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    connector.close();
  }
}
