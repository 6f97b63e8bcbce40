package io.heliograph.server.http;

import io.heliograph.receiver.connection.AfterTls;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.function.UnaryOperator;

/**
 * Rewrites the path and query of each request on a connection before Armeria routes it, so that
 * routes and access checks see only one spelling.
 *
 * <p>Armeria has no hook for this, and adds its codecs only when it knows the protocol: after the
 * TLS handshake, after the first bytes (which {@link DeclinedUpgrades} passes on separately), or
 * after an upgrade. So this handler looks for a new codec before each read. Confined to the
 * channel's event loop.
 */
final class RequestTargets extends ChannelInboundHandlerAdapter {

  private final UnaryOperator<String> rewrite;
  private boolean hasHttp1;

  private RequestTargets(UnaryOperator<String> rewrite) {
    this.rewrite = rewrite;
  }

  /** Adds the handler to a pipeline that has its TLS handler and {@link DeclinedUpgrades}. */
  static void rewrite(ChannelPipeline pipeline, UnaryOperator<String> rewrite) {
    ChannelHandlerContext before =
        AfterTls.tlsHandler(pipeline).orElseGet(() -> pipeline.context(DeclinedUpgrades.class));
    pipeline.addAfter(before.name(), null, new RequestTargets(rewrite));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ChannelPipeline pipeline = context.pipeline();
    Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
    if (http2 != null) {
      http2.decoder().frameListener(new Http2(http2.decoder().frameListener()));
      pipeline.remove(this);
    } else if (!hasHttp1) {
      ChannelHandlerContext codec = pipeline.context(CombinedChannelDuplexHandler.class);
      if (codec != null) {
        pipeline.addAfter(codec.name(), null, new Http1());
        hasHttp1 = true;
      }
    }
    context.fireChannelRead(message);
  }

  private final class Http1 extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest request) {
        request.setUri(rewrite.apply(request.uri()));
      }
      context.fireChannelRead(message);
    }
  }

  private final class Http2 extends Http2FrameListenerDecorator {

    Http2(Http2FrameListener listener) {
      super(listener);
    }

    /** Netty's decoder calls this overload for all HEADERS frames, also those without priority. */
    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int stream,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean isExclusive,
        int padding,
        boolean isEnd)
        throws Http2Exception {
      CharSequence target = headers.path();
      if (target != null) {
        headers.path(rewrite.apply(target.toString()));
      }
      super.onHeadersRead(
          context, stream, headers, dependency, weight, isExclusive, padding, isEnd);
    }
  }
}
