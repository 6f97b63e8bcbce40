package shop;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

public class Shop {
  interface Pricing {
    int price(int order);
  }

  static void require(boolean isValid, String message) {
    if (!isValid) {
      throw new IllegalArgumentException(message);
    }
  }

  static void checkQuantity(int order) {
    require(false, "order " + order + " is invalid");
  }

  static void checkAccount(int order) {
    require(false, "order " + order + " is invalid");
  }

  static void parse(int order) {
    try {
      Integer.parseInt("x" + order);
    } catch (NumberFormatException e) {
      throw new IllegalStateException("cannot read order " + order, e);
    }
  }

  static void total(int order) {
    List.of(order).forEach(line -> Map.<Integer, String>of().get(line).length());
  }

  static void price(int order) {
    Pricing target =
        new Pricing() {
          @Override
          public int price(int id) {
            return id / (id - order);
          }
        };
    Pricing proxy =
        (Pricing)
            Proxy.newProxyInstance(
                Pricing.class.getClassLoader(),
                new Class<?>[] {Pricing.class},
                (self, method, arguments) -> method.invoke(target, arguments));
    proxy.price(order);
  }

  static void settle(int order) {
    CompletableFuture.runAsync(() -> List.of().get(order), task -> new Thread(task).start()).join();
  }

  static void walk(int depth, int order) {
    if (depth > 0) {
      walk(depth - 1, order);
    }
    throw new UnsupportedOperationException("order " + order);
  }

  static void handle(String fault, int order) {
    switch (fault) {
      case "quantity" -> checkQuantity(order);
      case "account" -> checkAccount(order);
      case "wrapped" -> parse(order);
      case "lambda" -> total(order);
      case "proxy" -> price(order);
      case "thread" -> settle(order);
      default -> walk(order % 5, order);
    }
  }

  static void serve(String fault, int order) {
    handle(fault, order);
  }

  public static void main(String[] orders) {
    for (String fault : "quantity account wrapped lambda proxy thread recursion".split(" ")) {
      for (String order : orders) {
        try {
          serve(fault, Integer.parseInt(order));
        } catch (RuntimeException e) {
          StringWriter trace = new StringWriter();
          e.printStackTrace(new PrintWriter(trace));
          System.out.printf("#### %s%n%s%n%s%n%s", fault, e.getClass().getName(), e.getMessage(), trace);
        }
      }
    }
  }
}
