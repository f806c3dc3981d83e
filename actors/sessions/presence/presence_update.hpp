#pragma once

#include "actors/sessions/presence/online_users.hpp"
#include "messages/basics/bytes.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

/// The presence updates that nodes send to each other, and their encoding. The
/// `state` functions let the simulation tests compare values while they explore
/// all orders of events.
namespace jindou::actors {

/// The types of records that nodes exchange about online status. The values are
/// part of the peer protocol.
enum class presence_kind : std::uint8_t {
  update = 1,
  /// Confirms that the last update was applied. The record has no body.
  confirmed = 2,
  /// Reports that a low-rate sender is active, so that high-rate senders must
  /// be slowed down. The record has no body.
  light_sender = 3,
};

/// A session that has logged in.
struct presence_row {
  std::string uid;
  online_device device;
  /// The hash of the device id.
  std::uint64_t device_hash = 0;
  /// The logical timestamp of the login. It is higher than that of every login
  /// that the session's node knew at that time.
  std::uint64_t stamp = 0;
  /// Nodes of the last release neither send nor get it.
  std::string device_id = {};

  auto state() const {
    return std::tie(uid, device.connection, device.flag, device.level,
                    device_hash, stamp);
  }

  bool operator==(const presence_row&) const = default;
};

/// A session that has ended.
struct presence_gone {
  std::string uid;
  connection_id connection = 0;
  /// See `session::silent_s`.
  std::uint32_t silent_s = 0;

  auto state() const {
    return std::tie(uid, connection);
  }

  bool operator==(const presence_gone&) const = default;
};

/// A request to close sessions on other nodes. It does not affect sessions that
/// logged in after the logical timestamp `stamp`, unless it names their
/// connection.
struct presence_kick {
  kick_request request;
  std::uint64_t stamp = 0;

  auto state() const {
    return std::tie(request.uid, request.connection, request.flag, stamp);
  }

  bool operator==(const presence_kick&) const = default;
};

/// One change of online status: a login, a logout or a kick. The index of each
/// alternative is part of the peer protocol, so their order must not change.
using presence_change
  = std::variant<presence_row, presence_gone, presence_kick>;

/// A batch of online status changes, in the order in which they happened. A
/// node can also send the list of all its sessions, split over several updates.
/// The first of these updates has `begins_list` set, and the last has
/// `ends_list` set.
struct presence_update {
  /// No more changes are added to an update that has reached this size. It
  /// holds about 500 logins, which is about 1 ms of work for the thread of the
  /// peer transport.
  static constexpr std::size_t full_bytes = 24 << 10;

  bool begins_list = false;
  bool ends_list = false;
  /// The highest logical timestamp that the sending node knows.
  std::uint64_t stamp = 0;
  std::vector<presence_change> changes = {};

  auto state() const {
    return std::tie(begins_list, ends_list, stamp, changes);
  }

  bool operator==(const presence_update&) const = default;
};

/// Returns an upper limit for the encoded size of a change, in bytes.
std::size_t encoded_size_of(const presence_change& x);

/// Removes what a node of the last release cannot decode.
void drop_device_ids(presence_update& x);

/// Encodes an update. Uids and kick texts are truncated to
/// `limits::name_bytes_max` bytes. The delay before a kicked connection is
/// closed is limited to about 65 s.
byte_vector encode_presence(const presence_update& x);

/// Decodes an update. Returns nothing if it is malformed or larger than any
/// update that a node can produce.
std::optional<presence_update> decode_presence(byte_span bytes);

} // namespace jindou::actors
