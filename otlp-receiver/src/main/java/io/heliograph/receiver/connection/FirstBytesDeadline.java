package io.heliograph.receiver.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection whose first bytes do not arrive in time, and removes itself from the pipeline
 * once they have. Later bytes have their own deadlines. A TLS handshake counts against the time,
 * but its bytes do not count.
 *
 * <p>Confined to the channel's event loop.
 */
public final class FirstBytesDeadline extends ChannelInboundHandlerAdapter {

  /** Shorter than the headers of any OTLP request over HTTP/1.1. */
  public static final int HTTP_BYTES = 64;

  /** The length of HTTP/2's connection preface. A client may then idle before its first call. */
  public static final int HTTP2_BYTES = 24;

  private final int minBytes;
  private final Duration timeout;
  private @Nullable ScheduledFuture<?> deadline;

  /**
   * @param minBytes the number of bytes that must arrive within {@code timeout}
   */
  public FirstBytesDeadline(int minBytes, Duration timeout) {
    this.minBytes = minBytes;
    this.timeout = timeout;
  }

  @Override
  public void channelRegistered(ChannelHandlerContext context) {
    start(context);
    context.fireChannelRegistered();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.pipeline().addAfter(context.name(), null, new AfterTls(new ByteCounter()));
    if (context.channel().isRegistered()) {
      start(context);
    }
  }

  private void start(ChannelHandlerContext context) {
    if (deadline == null) {
      deadline =
          context
              .executor()
              .schedule(
                  () -> {
                    var _ = context.close();
                  },
                  timeout.toMillis(),
                  TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    handlerRemoved(context);
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    ScheduledFuture<?> current = deadline;
    if (current != null) {
      current.cancel(false);
    }
  }

  private final class ByteCounter extends ChannelInboundHandlerAdapter {

    private long receivedBytes;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof ByteBuf bytes) {
        receivedBytes += bytes.readableBytes();
        if (receivedBytes >= minBytes) {
          context.pipeline().remove(FirstBytesDeadline.this).remove(this);
        }
      }
      context.fireChannelRead(message);
    }
  }
}
