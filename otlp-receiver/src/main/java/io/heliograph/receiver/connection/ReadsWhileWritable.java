package io.heliograph.receiver.connection;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;

/**
 * Stops reading from a connection while the client does not read its responses. Otherwise
 * responses, even ping acknowledgements, would accumulate in memory. TCP flow control then applies
 * backpressure to the client.
 *
 * <p>Confined to the channel's event loop.
 */
public final class ReadsWhileWritable extends ChannelDuplexHandler {

  private boolean isReadWanted;

  @Override
  public void read(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      context.read();
    } else {
      isReadWanted = true;
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (isReadWanted && context.channel().isWritable()) {
      isReadWanted = false;
      context.read();
    }
    context.fireChannelWritabilityChanged();
  }
}
