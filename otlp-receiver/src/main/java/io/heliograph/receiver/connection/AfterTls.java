package io.heliograph.receiver.connection;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslClientHelloHandler;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;

/**
 * Installs a handler where it sees the client's plaintext: after the TLS handler if there is one,
 * otherwise in place of this handler. Waits for the first bytes, because gRPC sets up TLS only when
 * a connection is active.
 *
 * <p>Confined to the channel's event loop.
 */
public final class AfterTls extends ChannelInboundHandlerAdapter {

  private final ChannelHandler handler;

  public AfterTls(ChannelHandler handler) {
    this.handler = handler;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ChannelPipeline pipeline = context.pipeline();
    pipeline.addAfter(tlsHandler(pipeline).orElse(context).name(), null, handler).remove(this);
    context.fireChannelRead(message);
  }

  /**
   * The place of the TLS handler; empty without TLS. Until Armeria has read the ClientHello,
   * another handler holds that place.
   */
  public static Optional<ChannelHandlerContext> tlsHandler(ChannelPipeline pipeline) {
    return Optional.ofNullable(pipeline.context(SslHandler.class))
        .or(() -> Optional.ofNullable(pipeline.context(SslClientHelloHandler.class)));
  }
}
