package io.heliograph.receiver.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a port's failed TLS handshakes, at most one line per minute. By default, any client could
 * make the server log a stack trace per connection, containing the bytes of a plaintext request and
 * its credential. Thread-safe.
 */
public final class FailedHandshakes {

  private static final Logger LOG = LoggerFactory.getLogger(FailedHandshakes.class);
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  private final AtomicLong quietUntilNanos = new AtomicLong(System.nanoTime());

  /** Installs the handler. Called for each new connection. */
  public void watch(ChannelPipeline pipeline) {
    pipeline.addFirst(new AfterTls(new HandshakeHandler()));
  }

  private void report(Channel channel, Throwable cause) {
    // Ignore load balancer probes, which only connect and disconnect.
    if (!(cause instanceof SSLException) || cause instanceof SslHandshakeTimeoutException) {
      return;
    }
    long until = quietUntilNanos.get();
    long now = System.nanoTime();
    if (now - until >= 0 && quietUntilNanos.compareAndSet(until, now + QUIET_NANOS)) {
      LOG.warn(
          "TLS handshake of {} at {} failed: {} (further failures are not logged for a minute)",
          channel.remoteAddress(),
          channel.localAddress(),
          cause instanceof NotSslRecordException
              ? "the client sent plaintext"
              : cause.getMessage());
    }
  }

  private final class HandshakeHandler extends ChannelInboundHandlerAdapter {

    private boolean hasFailed;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      context.pipeline().remove(this);
      context.fireChannelRead(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
        // TLS closes the connection itself, once its alert is sent.
        hasFailed = true;
        report(context.channel(), handshake.cause());
      } else {
        context.fireUserEventTriggered(event);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (hasFailed) {
        var _ = context.close();
      } else {
        context.fireExceptionCaught(cause);
      }
    }
  }
}
