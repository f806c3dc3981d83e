import type * as Library from 'wukongimjssdk';

import type { Link, Outgoing } from '../../../client/src/link.js';
import type { Session } from '../../../client/src/session.js';
import { Connection } from './connection.js';
import { Patches } from './patches.js';
import { Provider } from './provider.js';
import { Receiver } from './receiver.js';
import { Sender } from './sender.js';

const outgoing = (x: Library.SendPacket): Outgoing => ({
  chat: { id: x.channelID, type: x.channelType }, clientMsgNo: x.clientMsgNo,
  clientSeq: x.clientSeq, bytes: x.payload, setting: x.setting.toUint8() });

export function sdkLink(library: typeof Library, session: Session): Link {
  const { api, list, directory } = session;
  const onError = (error: unknown) => session.failed(error);
  const patches = new Patches();
  const provider = new Provider(library, { api, list, directory,
    summary: (chat) => session.summary(chat), markRead: (chat, seq) => session.markRead(chat, seq),
    presence: (uid) => session.presence(uid), onError });
  const connection = new Connection(library, api,
    { onLogin: () => session.onLogin(), onDown: (x) => session.enter(x), onError },
    session.options.socketUrl);
  const sender = new Sender(library, connection, {
    onSending: (x) => session.onSending(outgoing(x)),
    onResult: (x, ack) => session.onResult(outgoing(x),
      { reason: ack.reasonCode, id: ack.messageID.toFixed(), seq: ack.messageSeq }),
  });
  const receiver = new Receiver(library, sender, {
    onStored: (x) => session.touch(x.chat, ({ state }) => state.receive(x)),
    onTransient: (x) => session.onTransient(x),
    onUnreadable: (chat, seq) => session.touch(chat, ({ state }) => state.sequencer.expect(seq)),
    onEvent: (type, event) => session.onEvent(type, event),
    onError,
  });
  for (const part of [connection, sender, receiver, provider])
    part.install(patches);
  return { connection, mirror: provider, close: () => patches.undo(), sender: {
    send: (...message) => outgoing(provider.send(...message)),
    resultOf: (x) => sender.resultOf(x),
    flush: () => sender.flush(),
  } };
}
