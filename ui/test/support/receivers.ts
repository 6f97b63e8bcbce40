import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { createServer as createTlsServer } from "node:tls";
import { promisify } from "node:util";

const KEYTOOL = process.env.JAVA_HOME ? join(process.env.JAVA_HOME, "bin/keytool") : "keytool";
const PASSWORD = "password";

export type MockReceivers = Awaited<ReturnType<typeof startReceivers>>;

/** An HTTP server and a mail server on loopback, which record all notifications. Only the path /forbidden rejects them. */
export async function startReceivers() {
  const directory = mkdtempSync(join(tmpdir(), "heliograph-receivers-"));
  const { keyStore, caFile } = await createCertificate(directory);
  const received: { readonly to: string; readonly body: string }[] = [];
  const http = createServer(async (request, response) => {
    received.push({ to: request.url ?? "", body: await text(request) });
    response.statusCode = request.url === "/forbidden" ? 403 : 200;
    response.end();
  });
  const mail = createTlsServer({ pfx: readFileSync(keyStore), passphrase: PASSWORD }, (socket) =>
    acceptMail(socket, (to, body) => received.push({ to, body })),
  );
  const [httpPort, mailPort] = await Promise.all(
    [http, mail].map(async (server) => {
      await once(server.listen(0, "127.0.0.1"), "listening");
      return (server.address() as AddressInfo).port;
    }),
  );
  return {
    url: `http://127.0.0.1:${httpPort}`,
    mailUrl: `smtps://127.0.0.1:${mailPort}`,
    /** The mail server's certificate, for the setting `tls.ca-file`. */
    caFile,
    /** The bodies that were sent to a path or a mail address. */
    sentTo: (to: string) => received.filter((one) => one.to === to).map((one) => one.body),
    stop: () => {
      http.close();
      mail.close();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

async function createCertificate(directory: string) {
  const [keyStore, caFile] = ["mail.p12", "mail.pem"].map((name) => join(directory, name));
  const keytool = (options: string, ...rest: string[]) =>
    promisify(execFile)(KEYTOOL, [
      ...`${options} -storepass ${PASSWORD} -keystore`.split(" "),
      keyStore,
      ...rest,
    ]);
  await keytool("-genkeypair -keyalg EC -dname CN=mail -ext san=ip:127.0.0.1");
  await keytool("-exportcert -rfc", "-file", caFile);
  return { keyStore, caFile };
}

/** The server's side of an SMTP session with one recipient and no login. */
function acceptMail(socket: Socket, deliver: (to: string, body: string) => void): void {
  let to = "";
  let body: string[] | undefined;
  const reply = (line: string) => socket.write(`${line}\r\n`);
  reply("220 mail");
  createInterface({ input: socket, crlfDelay: Infinity })
    .on("error", () => socket.destroy())
    .on("line", (line) => {
      if (body && line !== ".") {
        body.push(line);
      } else if (body) {
        deliver(to, body.join("\n"));
        body = undefined;
        reply("250 OK");
      } else {
        to = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? to;
        body = line === "DATA" ? [] : undefined;
        reply(body ? "354 Continue" : line === "QUIT" ? "221 Bye" : "250 OK");
      }
    });
}
