// Server: shipping, on Fastify with Axios.
const axios = require("axios");
const app = require("fastify")();
const { record } = require("./telemetry");

const { ORDER_ID, CUSTOMER, PORT, UPSTREAM_PORT, CLOSED_PORT } = process.env;

//+ app.get("/health", async () => {
//+   return "ok";
//+ });
class Carrier {
  async get(port, path) {
    return (await axios.get(`http://127.0.0.1:${port}/${path}`, { proxy: false })).data;
  }

  async label(id) {
    // fault label: a wrong path
    return await this.get(UPSTREAM_PORT, `404/labels/${id}`);
  }

  async track(id) {
    // fault track: another wrong path, with the same type and message
    return await this.get(UPSTREAM_PORT, `404/parcels/${id}`);
  }

  async pickup(name) {
    try {
      // fault pickup: a wrong port, wrapped
      return await this.get(CLOSED_PORT, "pickups");
    } catch (cause) {
      throw new Error(`no pickup for ${name}`, { cause });
    }
  }

  async zones(name) {
    // fault zones: the response is not JSON
    return JSON.parse(await this.get(UPSTREAM_PORT, `200/${name}`));
  }
}

function weigh(parcel) {
  // fault weight: the recursion has no end
  return parcel.grams + weigh(parcel.parent ?? parcel);
}

const carrier = new Carrier();
app.get("/label", () => carrier.label(ORDER_ID));
app.get("/track", () => carrier.track(ORDER_ID));
app.get("/pickup", () => carrier.pickup(CUSTOMER));
app.get("/zones", () => Promise.all([carrier.zones(CUSTOMER)]));
app.get("/weight", async () => weigh({ grams: 1 }));
app.setErrorHandler(async (error) => {
  record(error);
  return "failed";
});
app.listen({ port: PORT, host: "127.0.0.1" });
