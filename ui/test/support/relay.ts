import { once } from "node:events";
import { connect, createServer, type AddressInfo } from "node:net";
import { pipeline } from "node:stream";

/** A bound port of loopback that forwards TCP connections to another one. */
export interface Relay {
  readonly port: number;
  forwardTo(port: number): void;
  close(): void;
}

/** Gives a server that binds port 0 an address that is known before the server starts. */
export async function startRelay(): Promise<Relay> {
  const server = createServer({ noDelay: true }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    forwardTo: (port) => {
      server.on("connection", (client) => {
        // An error destroys both sockets, which is how the client sees it.
        pipeline(client, connect({ port, host: "127.0.0.1", noDelay: true }), client, () => {});
      });
    },
    close: () => void server.close(),
  };
}
