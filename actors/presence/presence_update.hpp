#pragma once

#include "actors/presence/online_users.hpp"
#include "messages/basics/bytes.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

/// What a node tells another of its sessions, and its bytes. Each `state` is
/// what tells values apart in a search of all orders of events.
namespace jindou::actors {

/// Kinds of the records of `peer::service::presence`. Wire values.
enum class presence_kind : std::uint8_t {
  update = 1,
  /// The last update is carried out. No body.
  confirmed = 2,
  /// Somebody has sent whom floods give way to. No body.
  light_sender = 3,
};

/// A session that has logged in.
struct presence_row {
  std::string uid;
  online_device device;
  /// Of the device id.
  std::uint64_t device_hash = 0;
  /// Above that of every log-in which its node had heard of.
  std::uint64_t stamp = 0;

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

  auto state() const {
    return std::tie(uid, connection);
  }

  bool operator==(const presence_gone&) const = default;
};

/// Spares who has logged in since `stamp`, unless it names the connection.
struct presence_kick {
  kick_request order;
  std::uint64_t stamp = 0;

  auto state() const {
    return std::tie(order.uid, order.connection, order.flag, stamp);
  }

  bool operator==(const presence_kick&) const = default;
};

/// The index is a wire value.
using presence_change
  = std::variant<presence_row, presence_gone, presence_kick>;

/// Changes in their order. From an update that begins a list to the one that
/// ends it, every living session is named.
struct presence_update {
  /// An update takes no more changes once it has so many bytes: some 500
  /// log-ins, a millisecond of work for the thread of the hub.
  static constexpr std::size_t full_bytes = 24 << 10;

  bool begins_list = false;
  bool ends_list = false;
  /// The highest that the sender has heard of.
  std::uint64_t stamp = 0;
  std::vector<presence_change> changes = {};

  auto state() const {
    return std::tie(begins_list, ends_list, stamp, changes);
  }

  bool operator==(const presence_update&) const = default;
};

/// Returns no less than the bytes of a change.
std::size_t encoded_size_of(const presence_change& x);

/// Shape: names and words are cut at `limits::name_bytes_max`, a linger at 65
/// s.
byte_vector encode_presence(const presence_update& x);

/// Nothing: malformed, or longer than any that a node makes.
std::optional<presence_update> decode_presence(byte_span bytes);

} // namespace jindou::actors
