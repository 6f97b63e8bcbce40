const { readFileSync } = require("node:fs");
const { inspect } = require("node:util");

function check(isValid, message) {
  if (!isValid) {
    throw new RangeError(message);
  }
}

class Orders {
  quantity(order) {
    check(false, `order ${order} is invalid`);
  }

  account(order) {
    check(false, `order ${order} is invalid`);
  }

  wrapped(order) {
    try {
      JSON.parse(`{"order": ${order},`);
    } catch (cause) {
      throw new Error(`cannot read order ${order}`, { cause });
    }
  }

  library(order) {
    readFileSync(`missing/${order}.json`);
  }

  async awaited(order) {
    await null;
    throw new Error(`ledger rejected order ${order}`);
  }

  items(order) {
    return new Promise((_, reject) => setTimeout(() => reject(new Error(`order ${order} has no items`))));
  }

  timeout(order) {
    return new Promise((_, reject) => setTimeout(() => reject(new Error(`no quote after ${order} ms`))));
  }
}

async function handle(fault, order) {
  await new Orders()[fault](order);
}

async function serve(fault, order) {
  await handle(fault, order);
}

async function main() {
  for (const fault of ["quantity", "account", "wrapped", "library", "awaited", "items", "timeout"]) {
    for (const order of process.argv.slice(2)) {
      try {
        await serve(fault, order);
      } catch (error) {
        const trace = error.cause ? inspect(error) : error.stack;
        console.log(`#### ${fault}\n${error.code ?? error.name}\n${error.message}\n${trace}`);
      }
    }
  }
}

main();
