// Stands in for a server of language models. A test writes each response itself.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

import { eventually } from './eventually.mjs';

export const piece = (content) =>
  `data: ${JSON.stringify({ choices: [{ delta: { content } }] })}\r\n\r\n`;

export const lastPiece = (content) => `${piece(content)}data: [DONE]\n\n`;

export class StandInModel {
  calls = [];

  static async start() {
    const model = new StandInModel();
    model.server = createServer(async (request, response) => model.calls.push({ response,
      url: request.url, key: request.headers.authorization, body: await json(request) }));
    await once(model.server.listen(0, '127.0.0.1'), 'listening');
    model.url = `http://127.0.0.1:${model.server.address().port}/v1`;
    return model;
  }

  /** Returns the calls whose last turn is `question`. */
  callsFor(question) {
    return this.calls.filter((x) => x.body.messages.at(-1).content === question);
  }

  /** Waits for such a call. `index` 1 is the second one. */
  asked(question, index = 0) {
    return eventually(() => this.callsFor(question)[index], `the question "${question}"`);
  }

  async answer(question, text, index) {
    (await this.asked(question, index)).response.end(lastPiece(text));
  }

  close() {
    this.server.close().closeAllConnections();
  }
}
