// node stranger.mjs HOST KEY: asks each port of a node for the key without a credential, and prints the answers.
import net from "node:net";
import tls from "node:tls";

const [host, key] = process.argv.slice(-2);
const path = `/v1/buckets/default/keys/${key}`;
const questions = {
  http: `GET ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`,
  resp: `GET ${key}\r\n`,
};
const transports = { plain: net, tls };

const ask = (transport, port, question) =>
  new Promise((resolve) => {
    let answer = "";
    const socket = transport.connect({ host, port, rejectUnauthorized: false }, () => socket.write(question));
    socket.setTimeout(2000, () => socket.destroy());
    socket.on("data", (bytes) => (answer += bytes));
    socket.on("error", (error) => (answer += error.code));
    socket.on("close", () => resolve(answer));
  });

for (const port of [8080, 6379, 6380, 9600, 7600, 7601]) {
  for (const [how, transport] of Object.entries(transports)) {
    for (const [protocol, question] of Object.entries(questions)) {
      console.log(port, how, protocol, JSON.stringify(await ask(transport, port, question)));
    }
  }
}
