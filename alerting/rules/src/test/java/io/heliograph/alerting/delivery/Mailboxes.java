package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * An SMTP server on loopback for a number of connections (RFC 5321, 3207 and 4954). It takes mail
 * only over TLS, from {@code user} with the password {@code S3CRET} or the token {@code T0KEN}. It
 * rejects {@code gone@}, and defers {@code full@} on the first connection.
 */
final class Mailboxes implements AutoCloseable {

  enum Tls {
    STARTTLS,
    FIRST,
    NONE
  }

  private static final String LOGIN =
      "AUTH PLAIN " + Base64.getEncoder().encodeToString("user\0user\0S3CRET".getBytes(UTF_8));

  private static final String TOKEN_LOGIN =
      "AUTH XOAUTH2 "
          + Base64.getEncoder().encodeToString("user=user\1auth=Bearer T0KEN\1\1".getBytes(UTF_8));

  private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final SSLContext context;
  private final Tls tls;
  private final Thread thread;
  private final List<String> commands = new CopyOnWriteArrayList<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();

  private volatile int served;

  Mailboxes(SSLContext context, Tls tls) throws IOException {
    this(context, tls, 1);
  }

  Mailboxes(SSLContext context, Tls tls, int connections) throws IOException {
    this.context = context;
    this.tls = tls;
    this.thread =
        Thread.ofVirtual()
            .start(() -> {
              for (int i = 0; i < connections; i++) {
                served = i;
                serve();
              }
            });
  }

  String url() {
    return (tls == Tls.FIRST ? "smtps" : "smtp") + "://127.0.0.1:" + listener.getLocalPort();
  }

  /** The client's input, available after it disconnects. */
  List<String> commands() throws InterruptedException {
    thread.join();
    return commands;
  }

  /** The lines of the accepted e-mail. */
  List<String> lines() throws InterruptedException {
    thread.join();
    return lines;
  }

  private void serve() {
    try (Socket plain = listener.accept()) {
      Socket socket = tls == Tls.FIRST ? secured(plain) : plain;
      writeReply(socket, "220 here");
      if (talk(socket)) {
        var _ = talk(secured(plain));
      }
    } catch (IOException e) {
      // The client rejected the certificate or never connected.
    }
  }

  private Socket secured(Socket plain) throws IOException {
    return context.getSocketFactory().createSocket(plain, null, true);
  }

  /** Whether the client requested STARTTLS. */
  private boolean talk(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    for (String command = in.readLine(); command != null; command = in.readLine()) {
      commands.add(command);
      writeReply(socket, replyTo(command, socket instanceof SSLSocket));
      if (command.equals("STARTTLS") || command.equals("QUIT")) {
        return command.equals("STARTTLS");
      }
      if (command.equals("DATA")) {
        in.lines()
            .takeWhile(line -> !line.equals("."))
            .forEach(line -> lines.add(line.replaceFirst("^\\.", "")));
        writeReply(socket, "250 queued");
      }
    }
    return false;
  }

  private String replyTo(String command, boolean isSecure) {
    return switch (command.substring(0, 4)) {
      case "EHLO" ->
          "250-here\r\n250 " + (isSecure || tls == Tls.NONE ? "AUTH PLAIN XOAUTH2" : "STARTTLS");
      case "STAR" -> "220 go ahead";
      case "AUTH" ->
          command.equals(LOGIN) || command.equals(TOKEN_LOGIN) ? "235 welcome" : "535 5.7.3 wrong";
      case "MAIL" ->
          isSecure && (commands.contains(LOGIN) || commands.contains(TOKEN_LOGIN))
              ? "250 ok"
              : "530 who are you";
      case "RCPT" ->
          command.contains("gone@")
              ? "550 unknown"
              : command.contains("full@") && served == 0 ? "452 full" : "250 ok";
      case "DATA" -> "354 go ahead";
      case "QUIT" -> "221 bye";
      default -> "250 ok";
    };
  }

  private static void writeReply(Socket socket, String reply) throws IOException {
    socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
