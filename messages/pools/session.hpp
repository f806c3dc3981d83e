#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/wire/crypto.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/reason.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {

class session;
using session_ptr = std::shared_ptr<session>;

/// Who is at the other end of a connection. Made by the user actor when it
/// accepts a CONNECT; immutable from then on.
struct session_identity {
  /// A SEND reads only the first so many bytes, up to the end of `keys`.
  static constexpr std::size_t hot_bytes = 40;

  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
  /// Negotiated protocol version.
  std::uint8_t version = 0;
  /// Frames are JSON-RPC texts.
  bool json_rpc = false;
  /// Payloads are encrypted with `keys`.
  bool encrypted = false;
  /// The client may be a mobile SDK, which cannot read streamed messages. Its
  /// RECVs have no stream bits, and it gets EVENTs only after an opt-in.
  bool without_streams = false;
  /// Frames have the forms of WuKongIM v3. In the binary protocol, that changes
  /// only the ids in a RECV or a stream EVENT, and the text of a DISCONNECT.
  bool v3_forms = false;
  /// The client is a visitor who has logged in without a token.
  bool without_token = false;
  wire::session_keys keys;
  /// The login had a JWT without a device level. Like a master device, it keeps
  /// its user out of `msg.offline`.
  bool without_level = false;
  std::string uid;
  std::string device_id;
  /// When the connection is closed because its JWT has expired. 0 means never.
  /// Units: milliseconds of the steady clock.
  std::int64_t expires_ms = 0;
  /// The ids of the groups that a guest may watch.
  std::vector<std::string> guest_of = {};
};

/// What a connection needs to know to put a frame on its wire.
struct session_transport {
  /// Every frame travels as one WebSocket message.
  bool websocket = false;
  std::string remote_address;
};

/// One io thread of the gateway.
class io_port {
public:
  virtual ~io_port() = default;

  /// Flushes the outboxes of `dirty` soon, each by one gather write. Called
  /// once per batch, not per session. Any thread.
  virtual void wake(std::vector<session_ptr> dirty) = 0;

  /// Does the same for the watchers of one chat, who let other output go first.
  virtual void wake_watchers(std::vector<session_ptr> dirty) {
    wake(std::move(dirty));
  }
};

/// What a RECVACK of a command says beside that it came: the receiver has read
/// the channel up to there.
struct read_mark {
  /// The stored id.
  channel_key channel;
  message_seq seq = 0;
};
using read_mark_ptr = std::shared_ptr<const read_mark>;

/// A RECV that its receiver has not acknowledged yet.
struct unacked_recv {
  message_id id = 0;
  shared_bytes frame;
  std::int64_t pushed_at_ms = 0;
  /// Of the block that `frame` keeps.
  std::uint32_t block_bytes = 0;
  std::uint16_t attempts = 0;
  /// Null unless it is a stored command.
  read_mark_ptr mark = nullptr;
  /// Where the message is stored. `seq` is 0 if it is not stored. `channel_id`
  /// points into the block that `frame` keeps.
  std::uint32_t seq = 0;
  std::uint8_t channel_type = 0;
  std::string_view channel_id = {};
};

/// The number of frames in a block for a client, and whether they are RECVs.
struct frame_count {
  std::size_t frames = 1;
  bool recvs = false;
};

/// A block of encoded frames for a session that watches their chat.
struct watched_frames {
  shared_bytes frames;
  /// The EVENT that replaces `frames` if they are skipped. It can be empty.
  shared_bytes skip_notice;
  /// Units: milliseconds of the steady clock.
  std::int64_t made_ms = 0;
  /// The numbers of RECVs and of EVENTs in `frames`.
  std::size_t messages = 0;
  std::size_t events = 0;
};

/// The frames of one direction of a connection since its login.
struct traffic {
  /// SENDs from the client, or RECVs to it.
  std::uint64_t messages = 0;
  std::uint64_t message_bytes = 0;
  /// All frames, including the messages.
  std::uint64_t frames = 0;
  std::uint64_t frame_bytes = 0;

  /// Counts `n` frames that have `bytes` bytes together.
  void add(std::uint64_t n, std::uint64_t bytes, bool are_messages) {
    frames += n;
    frame_bytes += bytes;
    messages += are_messages ? n : 0;
    message_bytes += are_messages ? bytes : 0;
  }
};

/// What waits for a connection, or it waits for.
struct session_load {
  /// Bytes that are not on the wire yet.
  std::size_t outbox_bytes = 0;
  /// RECVs that the client has not acknowledged.
  std::size_t unacked = 0;
  /// SENDs and SUBs without an answer.
  std::size_t unanswered = 0;
  /// Seconds since it was accepted, and since it was last heard.
  std::uint32_t age_s = 0;
  std::uint32_t idle_s = 0;
  traffic in = {};
  traffic out = {};
  /// The sum of all `outbox_bytes` that were written or dropped.
  std::uint64_t outbox_passed = 0;
};

/// Why a session has ended.
struct session_end {
  /// Its name in the user history. It is static.
  std::string_view cause = {};
  /// The code and the text of the DISCONNECT, if there was one.
  wire::reason why = wire::reason::unknown;
  std::string text = {};
};

/// The memory that the last event of a session has used. Each address follows
/// from another one, so the next event would wait for one cache miss after the
/// other. With this, it loads them together. Nothing is read through these
/// pointers, so they may be outdated.
struct session_addresses {
  /// In the directory of the users.
  std::atomic<const void*> slot{nullptr};
  std::atomic<const void*> item{nullptr};
  std::atomic<const void*> actor{nullptr};
  std::atomic<const void*> lease{nullptr};
  std::atomic<const void*> identity{nullptr};
};

/// Port of one client connection: an object of its io thread, no actor. All
/// functions may be called from any thread.
class session {
public:
  enum class pushed {
    queued, ///< the io thread knows already
    wake,   ///< first bytes of a burst: tell `io().wake`
    full,   ///< passed a bound: who reads too slowly is closed
    closed, ///< the connection is gone
  };

  virtual ~session() = default;

  virtual connection_id id() const = 0;
  virtual const session_transport& transport() const = 0;
  virtual io_port& io() = 0;

  /// Returns the identity, or null before `establish`.
  virtual std::shared_ptr<const session_identity> identity() const = 0;

  /// Accepts the login. What is pushed from now on waits for `welcome`.
  virtual void establish(session_identity who) = 0;

  /// Puts `connack` on the wire as the first thing and lets pushes follow; from
  /// now on frames are read. Comes behind `establish`, when the session can be
  /// found by those who push: a client that has its CONNACK misses nothing.
  virtual void welcome(shared_bytes connack) = 0;

  /// Refuses the login: writes `connack` if there is one, then closes. `why` is
  /// for the log.
  virtual void refuse(errc why, shared_bytes connack) = 0;

  /// Has the log say that SENDs of this client were refused. For what no honest
  /// client sends; it is written with the answer.
  virtual void complain(errc /*why*/) {
    // nop
  }

  /// Appends whole encoded frames (with their WebSocket heads, if any).
  virtual pushed append(shared_bytes frames, frame_count count) = 0;

  /// Appends frames of a watched chat. A client that reads too slowly skips
  /// older ones, and stays connected. `wake` asks for `io().wake_watchers`.
  virtual pushed offer(const watched_frames& x) {
    return append(x.frames, {x.messages + x.events, x.messages > 0});
  }

  /// Says that `n` SENDs and SUBs of this session have been answered, which may
  /// resume reading.
  virtual void answered(std::size_t n) = 0;

  /// Takes the id that a JSON-RPC client gave to a request, as JSON: to the
  /// SEND or SUB with this number, or for 0 to the oldest CONNECT or PING.
  /// Empty: there is none.
  virtual std::string take_request(std::uint32_t /*number*/) {
    return {};
  }

  /// Sends DISCONNECT (unless `why` is `reason::unknown`), serves on for
  /// `linger`, then closes. Once more it only brings the end forward.
  virtual void close(wire::reason why, std::string_view text,
                     std::chrono::milliseconds linger)
    = 0;

  /// Remembers a pushed RECV until `acknowledge`; beyond a number and a weight
  /// the oldest is forgotten, which the client reads from the history then.
  virtual void remember(unacked_recv x) = 0;

  /// Forgets a RECV and returns it; nothing if it was not remembered.
  virtual std::optional<unacked_recv> acknowledge(message_id id) = 0;

  /// Takes the RECVs pushed at or before `before_ms` for another push, counts
  /// the attempt and drops those that have had `attempts_max` of them. What is
  /// more than `limits::resend_bytes_max` stays due.
  virtual std::vector<unacked_recv>
  take_due(std::int64_t before_ms, std::int64_t now_ms, unsigned attempts_max)
    = 0;

  /// True if the client has asked for events about edited and deleted messages.
  virtual bool wants_message_updates() const {
    return false;
  }

  /// True once the node has closed the connection without a `linger`, as for a
  /// logout. The client's SENDs that still wait are then rejected.
  virtual bool is_cut_off() const {
    return false;
  }

  /// Returns the time since the client's last frame, if the node has closed the
  /// connection because of that silence. Otherwise it returns 0.
  /// Units: seconds.
  virtual std::uint32_t silent_s() const {
    return 0;
  }

  /// Returns the first cause for which the connection was closed.
  virtual session_end ending() const {
    return {};
  }

  virtual session_load load() const {
    return {};
  }

  /// Appends and wakes: for single frames.
  pushed send(shared_bytes frames, const session_ptr& self,
              frame_count count = {}) {
    auto res = append(std::move(frames), count);
    if (res == pushed::wake)
      io().wake({self});
    return res;
  }

  session_addresses addresses;
};

} // namespace jindou
