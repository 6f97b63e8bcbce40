package io.heliograph.receiver.connection;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Event loops that shut down without a quiet period.
 *
 * <p>By default, Netty waits until a loop has been idle for two seconds, in case more tasks arrive.
 * The server drains its requests first, so that wait would only delay each shutdown. Thread-safe.
 */
public final class EventLoops extends MultiThreadIoEventLoopGroup {

  private EventLoops(int threads, ThreadFactory factory) {
    super(threads, factory, ioHandlers());
  }

  /**
   * @param threads number of loops, each of which is a daemon thread
   * @param name the prefix of the thread names
   */
  public static EventLoopGroup start(int threads, String name) {
    return start(threads, name, factory -> factory);
  }

  /**
   * Starts event loops with custom threads.
   *
   * @param decorator wraps the default thread factory
   */
  public static EventLoopGroup start(
      int threads, String name, UnaryOperator<ThreadFactory> decorator) {
    return new EventLoops(threads, decorator.apply(new DefaultThreadFactory(name, true)));
  }

  private static IoHandlerFactory ioHandlers() {
    return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  /** Creates a listening channel that is compatible with these loops. */
  public static ServerChannel newServerChannel() {
    return Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    return super.shutdownGracefully(0, timeout, unit);
  }
}
