package io.heliograph.query;

import com.linecorp.armeria.common.Flags;
import com.linecorp.armeria.common.util.TransportType;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Accepts a test server's connections, and stops immediately: Netty's own loop takes 2 s to stop.
 */
public final class BossLoop extends MultiThreadIoEventLoopGroup {

  private BossLoop(String name) {
    super(1, new DefaultThreadFactory(name, true), ioHandlers());
  }

  /** Those that the server's channels are made for. */
  private static IoHandlerFactory ioHandlers() {
    return Flags.transportType() == TransportType.EPOLL
        ? EpollIoHandler.newFactory()
        : NioIoHandler.newFactory();
  }

  /** For a server builder's {@code bossGroupFactory}. */
  public static EventLoopGroup start(String name) {
    return new BossLoop(name);
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    return super.shutdownGracefully(0, timeout, unit);
  }
}
