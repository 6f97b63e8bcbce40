package io.heliograph.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2CodecUtil;

/**
 * Responds over HTTP/1.1 when a request offers to upgrade its connection to HTTP/2, as RFC 9110
 * allows in section 7.8. The JDK's client makes that offer by default, and occasionally loses bytes
 * of a long response after the switch. A client that needs HTTP/2 still gets it by prior knowledge,
 * by ALPN, or by an upgrade with OPTIONS or HEAD.
 *
 * <p>Armeria has no setting for this, and adds its HTTP/1.1 codec only after it has seen a
 * connection's first bytes. This handler therefore forwards those bytes alone, and the rest once
 * the codec is installed. Confined to the channel's event loop.
 */
final class DeclinedUpgrades extends ChannelInboundHandlerAdapter {

  /** Enough bytes to detect the protocol, but too few for a complete request. */
  private static final int FIRST_BYTES = 8;

  private int missingBytes = FIRST_BYTES;

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf bytes)) {
      context.fireChannelRead(message);
      return;
    }
    if (bytes.readableBytes() <= missingBytes) {
      missingBytes -= bytes.readableBytes();
      context.fireChannelRead(bytes);
      return;
    }
    context.fireChannelRead(bytes.readRetainedSlice(missingBytes));
    // The class of the codec is not public, but no other handler is of this kind.
    ChannelHandlerContext codec = context.pipeline().context(CombinedChannelDuplexHandler.class);
    if (codec != null) {
      context.pipeline().addAfter(codec.name(), null, new Decline());
    }
    context.pipeline().remove(this);
    context.fireChannelRead(bytes);
  }

  /** Removes the HTTP2-Settings header, which an upgrade requires (RFC 7540, section 3.2.1). */
  private static final class Decline extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest request
          && !request.method().equals(HttpMethod.OPTIONS)
          && !request.method().equals(HttpMethod.HEAD)) {
        request.headers().remove(Http2CodecUtil.HTTP_UPGRADE_SETTINGS_HEADER);
      }
      context.fireChannelRead(message);
    }
  }
}
