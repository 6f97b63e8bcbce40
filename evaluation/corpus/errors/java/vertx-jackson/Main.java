// Server: quotes, on Vert.x with Jackson.
package io.tradewind.quotes;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import telemetry.Telemetry;

public class Main {
  public record Quote(String symbol, int size) {}

  static final String ID = System.getenv("ORDER_ID");
  static final String CUSTOMER = System.getenv("CUSTOMER");
  static final Vertx VERTX = Vertx.vertx();

  public static void main(String[] args) {
    Router router = Router.router(VERTX);
    //+ router.get("/health").handler(context -> context.end("ok"));
    router.get("/quote").handler(Main::quote);
    router.get("/replay").handler(Main::replay);
    router.get("/spread").handler(Main::spread);
    router.get("/feed").handler(Main::feed);
    router.get("/price").handler(Main::price);
    router.get("/audit").handler(Main::audit);
    router.route().failureHandler(context -> {
      Telemetry.record(context.failure());
      context.end();
    });
    VERTX.createHttpServer().requestHandler(router).listen(Integer.parseInt(System.getenv("PORT")), "127.0.0.1");
  }

  static Quote decode(String json) {
    return Json.decodeValue(json, Quote.class);
  }

  static void quote(RoutingContext context) {
    // fault quote: a name in a numeric field
    context.json(decode(new JsonObject().put("size", CUSTOMER).encode()));
  }

  static void replay(RoutingContext context) {
    // fault replay: the same, from another handler
    context.json(decode(new JsonObject().put("symbol", ID).put("size", CUSTOMER).encode()));
  }

  static void spread(RoutingContext context) {
    // fault spread: a division by zero on a worker thread
    VERTX.executeBlocking(() -> Integer.parseInt(ID) / context.queryParams().size()).onFailure(context::fail);
  }

  static void feed(RoutingContext context) {
    // fault feed: a wrong port; the trace has no frame of the application
    VERTX.createNetClient().connect(Integer.parseInt(System.getenv("CLOSED_PORT")), "127.0.0.1").onFailure(context::fail);
  }

  static void price(RoutingContext context) {
    // fault price: an event bus address without a consumer; the exception has no frames
    VERTX.eventBus().request("pricing", ID).onFailure(context::fail);
  }

  static void audit(RoutingContext context) {
    // fault audit: another such address; only the message differs
    Future.succeededFuture(ID).compose(id -> VERTX.eventBus().request("audit", id)).onFailure(context::fail);
  }
}
